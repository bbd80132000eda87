import { ScalingSystem } from './view/ScalingSystem.tsx'
import './view/view.css'

export default ScalingSystem

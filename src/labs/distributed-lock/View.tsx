import { Holders } from './view/Holders.tsx'
import './view/view.css'

export default Holders

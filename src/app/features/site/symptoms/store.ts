import * as v from 'valibot'
import { create } from 'zustand'
import { dictionary } from '../../../../base/salvage.ts'
import { persistStore } from '../../../state/storage/storage.ts'

/** The last valid inputs of each symptom as a query string, persisted in browser storage. */
export const savedSymptomInputs = create<Readonly<Record<string, string>>>()(() => ({}))

persistStore(savedSymptomInputs, 'setpoint.symptoms', dictionary(v.string()))

import type { ExportEvidence } from '../contract/tools.ts'

/** The real program ran the export, and its results were compared with the simulation. */
export const compared = (tool: string, note?: string): ExportEvidence => ({ level: 'compared', tool, note })
/** A program or schema accepted the export, but its behaviour was not compared. */
export const validated = (tool: string, note?: string): ExportEvidence => ({ level: 'validated', tool, note })

export const TESTED_NGINX = 'NGINX 1.22.1'
/** Marks a comparison that `npm run verify:real` does not repeat. */
export const COMPARED_ONCE = 'The comparison was made once, with an earlier version of this export.'
export const envoySchema = validated('Envoy’s protobuf definitions')
export const kubernetesSchema = validated('the Kubernetes schema')
export const apiServer = validated('kube-apiserver 1.34.3')
export const customResource = validated('kube-apiserver 1.34.3 with the project’s CRDs')
export const goCompiler = validated('the Go 1.19 compiler')

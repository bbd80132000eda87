import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http'
import { registerInstrumentations } from '@opentelemetry/instrumentation'
import { AmqplibInstrumentation } from '@opentelemetry/instrumentation-amqplib'
import { HttpInstrumentation } from '@opentelemetry/instrumentation-http'
import { PgInstrumentation } from '@opentelemetry/instrumentation-pg'
import { resourceFromAttributes } from '@opentelemetry/resources'
import { BatchSpanProcessor, NodeTracerProvider } from '@opentelemetry/sdk-trace-node'
import { LOOPBACK } from '../loopback.ts'
import type { Deployment } from './settings.ts'

/** Starts the OpenTelemetry SDK. It instruments only the modules that are loaded with `require` afterwards. */
export function startTracing({ collectorPort, name }: Deployment): void {
  const exporter = new OTLPTraceExporter({ url: `http://${LOOPBACK}:${collectorPort}/v1/traces` })
  new NodeTracerProvider({
    resource: resourceFromAttributes({ 'service.name': name }),
    spanProcessors: [new BatchSpanProcessor(exporter, { scheduledDelayMillis: 1000 })],
  }).register()
  registerInstrumentations({
    instrumentations: [new HttpInstrumentation(), new PgInstrumentation(), new AmqplibInstrumentation()],
  })
}

import type { System } from './topic.ts'

const ROLLOUT = 'rolling|rollout|deploy|redeploy|terminating|termination|shutdown|draining'

/** Orchestrators, autoscalers, release controllers and hosts. */
export const platforms: readonly System[] = [
  {
    names: 'Kubernetes, k8s, kubelet',
    messages: {
      'why/pods-restart': `liveness|readiness|startup probe failed, backoff restarting failed container,
        failed liveness probe restarted, probe failed context deadline exceeded, probe failed timeout exceeded awaiting headers,
        probe failed connection refused`,
      autoscaling: `HorizontalPodAutoscaler, FailedGetResourceMetric, FailedGetExternalMetric, FailedComputeMetricsReplicas,
        SuccessfulRescale, ScalingLimited, ScaleDownStabilized, TooManyReplicas, missing request cpu|memory,
        failed cpu|memory utilization, new size reason`,
      'deployment-controller': `ProgressDeadlineExceeded, exceeded progress deadline, MinimumReplicasUnavailable,
        not minimum availability, timed out progressing, waiting rollout finish, FailedPreStopHook,
        preStop hook|sleep, graceful shutdown|termination, connection draining, deregistration delay, SIGTERM,
        502|503|504|5xx ${ROLLOUT}, 502|503|504|5xx|downtime rolling update|restart|upgrade,
        connection|request refused|reset|dropped ${ROLLOUT}, traffic|requests terminating|terminated pod,
        traffic|requests old|deleted|wrong pod|ip|endpoint, stale endpoints,
        endpoint removal|removed|propagation, 502|503 scale down`,
      'distributed-lock': `failed renew|acquire lease, leader election lost, leaderelection, error retrieving resource lock,
        failed update lock, attempting acquire leader lease, failed renew lease context deadline exceeded`,
      'rate-limiting': 'client side throttling, throttling request took, client rate limiter wait',
      'push-or-pull': 'too old resource version, watch closed|ended, reflector watch, reconciler error, requeue',
      'why/healthy-dead': 'NodeNotReady, stopped posting node status',
    },
    alerts: {
      'why/pods-restart': 'KubePodCrashLooping, container restarts total',
      'health-checks': 'KubePodNotReady, KubernetesPodNotHealthy',
      autoscaling: 'KubeHpaMaxedOut, KubeHpaReplicasMismatch',
      'deployment-controller':
        'DeploymentReplicasMismatch, DeploymentGenerationMismatch, RolloutStuck, UpdateNotRolledOut',
      'why/healthy-dead': 'KubeNodeUnreachable, KubeNodeReadinessFlapping',
    },
    keys: {
      'autoscaling/hpaDownWindow': 'stabilizationWindowSeconds, horizontal-pod-autoscaler-downscale-stabilization',
      'autoscaling/hpaCpu': 'targetCPUUtilizationPercentage, targetAverageUtilization',
      'autoscaling/hpaMemory': 'targetMemoryUtilizationPercentage',
      'autoscaling/hpaToleranceUp': 'horizontal-pod-autoscaler-tolerance',
      'autoscaling/evaluatePeriod': 'horizontal-pod-autoscaler-sync-period',
      'autoscaling/cpuInitialization': 'horizontal-pod-autoscaler-cpu-initialization-period',
      'autoscaling/readinessDelay': 'horizontal-pod-autoscaler-initial-readiness-delay',
      'distributed-lock/leaseDuration': 'leader-elect-lease-duration, leaseDurationSeconds',
      'distributed-lock/renewDeadline': 'leader-elect-renew-deadline',
      'distributed-lock/retryPeriod': 'leader-elect-retry-period',
    },
  },
  {
    names: 'KEDA',
    messages: { autoscaling: 'ScaledObject, KEDAScalerFailed' },
    keys: { 'autoscaling/minInstances': 'minReplicaCount', 'autoscaling/maxInstances': 'maxReplicaCount' },
  },
  {
    names: 'AWS, EC2, ECS, ELB, ALB',
    messages: {
      'rate-limiting': 'ThrottlingException, ProvisionedThroughputExceeded, RequestLimitExceeded, reduce request rate',
      'cascading-timeouts': 'retry quota exceeded, exceeded maximum number attempts',
      'health-checks': 'failed ELB|container health checks',
    },
    alerts: { 'health-checks': 'UnHealthyHostCount', 'why/queue-grows': 'AgeOfOldestMessage, NumberOfMessagesVisible' },
    keys: {
      'autoscaling/warmUp': 'EstimatedInstanceWarmup',
      'health-checks/lbInterval': 'HealthCheckIntervalSeconds',
      'health-checks/lbFall': 'UnhealthyThresholdCount',
      'health-checks/lbRise': 'HealthyThresholdCount',
    },
  },
  {
    names: 'Argo, Flagger',
    messages: {
      'deployment-controller': `AnalysisRun, AnalysisTemplate, RolloutAborted, metric assessed failed|error|inconclusive,
        halt advancement, failed checks threshold reached, canary failed, no values found metric`,
    },
    keys: { 'deployment-controller/preview': 'autoPromotionEnabled, previewService' },
  },
  {
    names: 'Argo CD, Flux, Ansible',
    messages: { 'push-or-pull': 'OutOfSync, self heal, reconciliation failed, ansible pull' },
    keys: { 'push-or-pull/pullEvery': 'timeout.reconciliation', 'push-or-pull/resyncEvery': 'SyncPeriod' },
  },
  {
    names: 'Spring Boot, Actuator, ASP.NET',
    messages: { 'health-checks': 'health check failed, health down, OUT_OF_SERVICE, HealthIndicator took' },
  },
  {
    names: 'Linux, tc, OpenWrt',
    messages: {
      'traffic-shaper': 'quantum class big|small, overlimits, cake bandwidth|qdisc|diffserv, ingress|egress bandwidth',
    },
  },
]

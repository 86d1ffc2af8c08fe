# Four load generators against the store of members.yaml. Each prints its result to its log: see docs/operating/load-testing.md.
apiVersion: batch/v1
kind: Job
metadata:
  name: quorate-bench
spec:
  completionMode: Indexed
  # Change both together with --shard. Only the time in which all generators run counts, so they start together and are not retried.
  completions: 4
  parallelism: 4
  backoffLimitPerIndex: 0
  activeDeadlineSeconds: 600
  template:
    metadata:
      # The network policy admits pods with this label to the client port.
      labels: { app.kubernetes.io/name: quorate-bench, uses-quorate: 'true' }
    spec:
      restartPolicy: Never
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
      affinity:
        # A generator beside a member takes its CPU.
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: { app.kubernetes.io/name: quorate }
      containers:
        - name: generator
          image: quorate:local
          args:
            - bench
            - run
            - --endpoints=http://quorate-0.quorate-peers:2379,http://quorate-1.quorate-peers:2379,http://quorate-2.quorate-peers:2379
            - --workload=mixed
            - --rate=1000
            - --warm-up=10
            - --seconds=60
            - --shard=$(JOB_COMPLETION_INDEX)/4
            - --json=-
          # There is no CPU limit, because throttling would show as the cluster's latency.
          resources:
            requests: { cpu: 500m, memory: 512Mi }
            limits: { memory: 512Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }

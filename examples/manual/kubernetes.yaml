apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  replicas: 2
  strategy: # an old pod stops only after a new one has been ready for 10 s
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  minReadySeconds: 10
  selector: { matchLabels: { app: shop } }
  template:
    metadata:
      labels: { app: shop }
      annotations: # without this, the volume tmp keeps the autoscaler from removing the machine
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
    spec:
      terminationGracePeriodSeconds: 75 # 10 for the sleep, 5 for open requests, 60 for close()
      securityContext: # with those of the containers, this meets the level "restricted"
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints: # the pods of each version run on different machines
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor # ignores a machine that is being drained
          labelSelector: { matchLabels: { app: shop } }
          matchLabelKeys: [pod-template-hash]
      initContainers: # delete this list if you need no proxy
        - name: database-proxy
          image: example/database-proxy:2.1.0
          restartPolicy: Always # a native sidecar stops last, so the actors can still move
          startupProbe: # use your proxy's health check
            httpGet: { path: /startup, port: 9090 }
            periodSeconds: 2
            failureThreshold: 30
          resources:
            requests: { cpu: 100m, memory: 128Mi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
      containers:
        - name: shop
          image: example/shop:1.4.2
          ports: [{ name: talma, containerPort: 8001 }, { name: http, containerPort: 8080 }]
          env:
            - name: CLUSTER # withClusterName(CLUSTER)
              value: shop-production
            - name: NODE # withNode(NODE)
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: POD_IP # withBind("0.0.0.0", 8001).withAdvertised(POD_IP, 8001)
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
            - name: DATABASE_URL
              valueFrom: { secretKeyRef: { name: shop-database, key: url } }
            - name: JAVA_TOOL_OPTIONS
              value: -XX:MaxRAMPercentage=60
          resources: # no CPU limit, because a throttled node can lose its lease
            requests: { cpu: "1", memory: 1Gi }
            limits: { memory: 1Gi }
          startupProbe: # allows two minutes, also for migrations
            httpGet: { path: /live, port: http }
            periodSeconds: 2
            failureThreshold: 60
          readinessProbe:
            httpGet: { path: /ready, port: http }
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            httpGet: { path: /live, port: http }
            timeoutSeconds: 5
          lifecycle: # requests arrive until all load balancers have removed the pod
            preStop: { sleep: { seconds: 10 } }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
          volumeMounts:
            - { name: tls, mountPath: /tls, readOnly: true } # for withTls
            - { name: tmp, mountPath: /tmp } # Tomcat and SQLite write there
      volumes:
        - name: tmp
          emptyDir: {}
        - name: tls
          secret: { secretName: shop-tls } # one certificate for all nodes will do
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: shop }
spec:
  maxUnavailable: 1 # a drain of all pods at once would lose the states in memory
  selector: { matchLabels: { app: shop } }
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  selector: { app: shop }
  ports: [{ name: http, port: 80, targetPort: http }]

apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mysql
spec:
  serviceName: mysql
  replicas: 3
  selector:
    matchLabels: { app: mysql, app.kubernetes.io/name: mysql }
  template:
    metadata:
      labels: { app: mysql, app.kubernetes.io/name: mysql }
    spec:
      initContainers:
        # The number in the pod's name says who it is: 0 is the primary, all others copy it.
        - name: init-mysql
          image: mysql:5.7
          command:
            - bash
            - -c
            - |
              set -ex
              ordinal=${HOSTNAME##*-}
              printf '[mysqld]\nserver-id=%s\n' $((100 + ordinal)) > /mnt/conf.d/server-id.cnf
              role=replica
              if [[ $ordinal -eq 0 ]]; then role=primary; fi
              cp /mnt/config-map/$role.cnf /mnt/conf.d/
          volumeMounts:
            - { name: conf, mountPath: /mnt/conf.d }
            - { name: config-map, mountPath: /mnt/config-map }
        # A new one begins with what the one before it has.
        - name: clone-mysql
          image: gcr.io/google-samples/xtrabackup:1.0
          command:
            - bash
            - -c
            - |
              set -ex
              ordinal=${HOSTNAME##*-}
              if [[ -f /var/lib/mysql/ibdata1 || $ordinal -eq 0 ]]; then exit 0; fi
              ncat --recv-only mysql-$((ordinal - 1)).mysql 3307 | xbstream -x -C /var/lib/mysql
              xtrabackup --prepare --target-dir=/var/lib/mysql
          volumeMounts: &data
            - { name: data, mountPath: /var/lib/mysql, subPath: mysql }
            - { name: conf, mountPath: /etc/mysql/conf.d }
      containers:
        - name: mysql
          image: mysql:5.7
          env:
            - { name: MYSQL_ALLOW_EMPTY_PASSWORD, value: "1" }
          ports:
            - { name: mysql, containerPort: 3306 }
          volumeMounts: *data
          resources:
            requests: { cpu: 500m, memory: 1Gi }
          livenessProbe:
            exec: { command: [mysqladmin, ping] }
            initialDelaySeconds: 30
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            exec: { command: [mysql, -h, 127.0.0.1, -e, SELECT 1] }
            initialDelaySeconds: 5
            periodSeconds: 2
            timeoutSeconds: 1
        # Has a copy begin to follow the primary, then gives backups to whoever comes next.
        - name: xtrabackup
          image: gcr.io/google-samples/xtrabackup:1.0
          ports:
            - { name: xtrabackup, containerPort: 3307 }
          command:
            - bash
            - -c
            - |
              set -ex
              cd /var/lib/mysql
              if [[ -f xtrabackup_binlog_info ]]; then
                read -r log position < xtrabackup_binlog_info
                until mysql -h 127.0.0.1 -e "SELECT 1"; do sleep 1; done
                mysql -h 127.0.0.1 -e "CHANGE MASTER TO MASTER_LOG_FILE='$log', MASTER_LOG_POS=$position,
                  MASTER_HOST='mysql-0.mysql', MASTER_USER='root', MASTER_PASSWORD=''; START SLAVE;"
                rm -f xtrabackup_binlog_info xtrabackup_slave_info
              fi
              exec ncat --listen --keep-open --send-only --max-conns=1 3307 -c \
                "xtrabackup --backup --slave-info --stream=xbstream --host=127.0.0.1 --user=root"
          volumeMounts: *data
          resources:
            requests: { cpu: 100m, memory: 100Mi }
      volumes:
        - { name: conf, emptyDir: {} }
        - { name: config-map, configMap: { name: mysql } }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Gi }

/** The commands that advice about etcd's data quotes in every language. */

export const restartCommand = (host: string, name: string): string =>
  name === "kubelet"
    ? `ssh ${host} systemctl restart kubelet`
    : `ssh ${host} 'crictl stop $(crictl ps -q --name ${name})'`;

export const restoreFlags = (host: string, ip: string): string =>
  `--name ${host} --initial-cluster ${host}=https://${ip}:2380 --initial-advertise-peer-urls https://${ip}:2380`;

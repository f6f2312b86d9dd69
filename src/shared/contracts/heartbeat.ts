/** True once a kubelet has missed two renewals of its Lease. It renews it four times within its duration. */
export const isHeartbeatOverdue = (
  { leaseRenewed, leaseDuration }: Readonly<Record<"leaseRenewed" | "leaseDuration", number>>,
  now: number,
): boolean => leaseDuration > 0 && now - leaseRenewed > 0.55 * leaseDuration;

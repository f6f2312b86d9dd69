/** The number of voting etcd members that must store an entry. */
export const majorityOf = (voters: number): number => Math.floor(voters / 2) + 1;

/** Matches a bootstrap token, capturing its ID and secret. */
export const BOOTSTRAP_TOKEN = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;

/** kubeadm's error for a malformed token. */
export const tokenProblem = (token: string): string | undefined =>
  BOOTSTRAP_TOKEN.test(token)
    ? undefined
    : `the bootstrap token ${JSON.stringify(token)} was not of the form "[a-z0-9]{6}.[a-z0-9]{16}"`;

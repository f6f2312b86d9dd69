/** Why a kubectl request failed, as data. A form uses it to show an error beside the right field. */

/** The members of the API's `Status` that locate an error. */
interface FailureStatus {
  readonly reason?: string | undefined;
  readonly message?: string | undefined;
  readonly details?:
    | {
        readonly kind?: string | undefined;
        readonly causes?:
          | readonly { readonly field?: string | undefined; readonly message?: string | undefined }[]
          | undefined;
      }
    | undefined;
}

export type RequestFailure =
  | { readonly type: "status"; readonly status: FailureStatus }
  /** No response arrived. `message` is kubectl's. */
  | { readonly type: "unreachable"; readonly message: string };

/**
 * Under `file:`, WebKit's BroadcastChannel reaches no other window. This one reaches a window's opener and the
 * windows that it has opened, which is enough for the speaker's window.
 */

interface Envelope {
  readonly kubariumChannel: string;
  readonly message: unknown;
}

export function replaceChannelClass(): void {
  const peers = new Set<Window>(window.opener ? [window.opener] : []);
  /** The open channels, each with its last message. A reloaded page sends that before it knows of any peer. */
  const channels = new Map<BroadcastChannel, Envelope | undefined>();

  addEventListener("message", ({ data, origin, source }: MessageEvent<Partial<Envelope> | null>) => {
    if (data?.kubariumChannel === undefined || origin.startsWith("http")) return;
    // Only windows post to a window.
    const sender = source as Window | null;
    if (!sender || (sender !== window.opener && sender.opener !== window)) return;
    if (!peers.has(sender)) for (const last of channels.values()) if (last) sender.postMessage(last, "*");
    peers.add(sender);
    for (const channel of [...channels.keys()])
      if (channel.name === data.kubariumChannel)
        channel.dispatchEvent(new MessageEvent("message", { data: data.message }));
  });

  window.BroadcastChannel = class extends BroadcastChannel {
    constructor(name: string) {
      super(name);
      channels.set(this, undefined);
    }

    override postMessage(message: unknown): void {
      const envelope: Envelope = { kubariumChannel: this.name, message };
      channels.set(this, peers.size === 0 ? envelope : undefined);
      for (const peer of peers) peer.postMessage(envelope, "*");
    }

    override close(): void {
      channels.delete(this);
      super.close();
    }
  };
}

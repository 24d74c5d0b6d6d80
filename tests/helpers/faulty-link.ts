import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

interface Connection {
  readonly client: Socket;
  sent: string;
  isSilent: boolean;
  dropsReplies: boolean;
}

/** A proxy from a loopback port to a Unix socket, which a test can break. */
export class FaultyLink {
  readonly #server = createServer({ allowHalfOpen: true, noDelay: true }, (client) => this.#accept(client));
  readonly #connections = new Set<Connection>();
  #target: string | undefined;
  #dropped = '';

  static async start(socketPath: string): Promise<FaultyLink> {
    const link = new FaultyLink();
    link.routeTo(socketPath);
    await once(link.#server.listen(0, '127.0.0.1'), 'listening');
    return link;
  }

  get address(): { host: string; port: number } {
    return { host: '127.0.0.1', port: (this.#server.address() as AddressInfo).port };
  }

  /** What clients have sent on silenced connections. */
  get dropped(): string {
    return this.#dropped;
  }

  /** Sends new connections to this socket. Open ones stay where they are, as after a DNS change. */
  routeTo(socketPath: string): void {
    this.#target = socketPath;
  }

  /** Resets every connection, including new ones, until the next `routeTo`. */
  cut(): void {
    this.#target = undefined;
    for (const { client } of this.#connections) client.resetAndDestroy();
    this.#connections.clear();
  }

  /** Drops all further traffic, without closing anything, on open connections whose client has sent `pattern`. */
  silence(pattern: RegExp): void {
    for (const connection of this.#connections) connection.isSilent ||= pattern.test(connection.sent);
  }

  /** Keeps delivering commands on the open connections, but drops their replies. */
  dropReplies(): void {
    for (const connection of this.#connections) connection.dropsReplies = true;
  }

  async stop(): Promise<void> {
    this.cut();
    await once(this.#server.close(), 'close');
  }

  #accept(client: Socket): void {
    client.on('error', () => {});
    if (this.#target === undefined) return void client.resetAndDestroy();
    const upstream = connect(this.#target).on('error', () => {});
    const connection = { client, sent: '', isSilent: false, dropsReplies: false };
    this.#connections.add(connection);
    client.on('data', (chunk) => {
      connection.sent += String(chunk);
      if (connection.isSilent) this.#dropped += String(chunk);
      else upstream.write(chunk);
    });
    client.on('end', () => connection.isSilent || upstream.end());
    client.on('close', () => {
      this.#connections.delete(connection);
      upstream.destroy();
    });
    upstream.on('data', (chunk) => connection.isSilent || connection.dropsReplies || client.write(chunk));
    upstream.on('close', () => connection.isSilent || client.destroy());
  }
}

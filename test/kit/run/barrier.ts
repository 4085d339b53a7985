import { once } from "node:events";
import {
  Agent,
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  request,
  type Server,
  type ServerResponse,
} from "node:http";

/** A call on its way to the cloud. */
export interface PassingCall {
  readonly method: string;
  /** With its query. */
  readonly path: string;
  readonly body: string;
}

/** A call that is held: `before` the cloud has seen it, or `after` it was carried out and before it is answered. */
export interface Held {
  /** The call that is held; undefined until one has come. */
  readonly call: PassingCall | undefined;
  /** Lets the call, or its answer, through. */
  letGo(): void;
  /** Cuts the connection: what was held never arrives. A call that has not come by then will not be held. */
  cut(): void;
}

interface Trap extends Held {
  call: PassingCall | undefined;
  readonly when: "before" | "after";
  matches(call: PassingCall): boolean;
  /** Whether to go on. */
  readonly outcome: Promise<boolean>;
}

/**
 * Stands between its users and a cloud, and can hold a chosen call, so that a run is interrupted at exactly that point
 * and not some milliseconds later. Everything else passes unchanged.
 */
export class Barrier {
  readonly url: string;
  /** Those that have come, reads and all. */
  readonly calls: Pick<PassingCall, "method" | "path">[] = [];
  /** The hosts, with ports, to which clients have asked for a tunnel. None gets one. */
  readonly tunnels: string[] = [];
  readonly #server: Server;
  readonly #target: string;
  readonly #agent = new Agent({ keepAlive: true });
  #traps: Trap[] = [];

  private constructor(server: Server, target: string) {
    const address = server.address();
    this.url = `http://127.0.0.1:${typeof address === "object" && address !== null ? address.port : 0}`;
    this.#server = server;
    this.#target = target;
  }

  /** Listens on a free port for calls to the server at `target`. */
  static async before(target: string): Promise<Barrier> {
    const server = createServer();
    // A client that reuses a connection must not find it closed at that very moment.
    server.keepAliveTimeout = 610_000;
    server.listen(0, "127.0.0.1");
    await once(server, "listening");
    const barrier = new Barrier(server, target);
    server.on("request", (incoming, response) => void barrier.#pass(incoming, response));
    // As the local cloud does when it is used as a proxy.
    server.on("connect", ({ url = "" }, socket) => {
      barrier.tunnels.push(url);
      socket.on("error", () => undefined).end("HTTP/1.1 403 Forbidden\r\n\r\n");
    });
    return barrier;
  }

  /** Holds the next call that matches. */
  hold(when: "before" | "after", matches: (call: PassingCall) => boolean): Held {
    const outcome = Promise.withResolvers<boolean>();
    const trap: Trap = {
      when,
      matches,
      call: undefined,
      outcome: outcome.promise,
      letGo: () => outcome.resolve(true),
      cut: () => {
        outcome.resolve(false);
        this.#traps = this.#traps.filter((each) => each !== trap);
      },
    };
    this.#traps.push(trap);
    return trap;
  }

  async close(): Promise<void> {
    for (const trap of this.#traps) trap.cut();
    this.#agent.destroy();
    this.#server.closeAllConnections();
    this.#server.close();
    await once(this.#server, "close");
  }

  async #pass(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    try {
      const { method = "GET", url: path = "/" } = incoming;
      this.calls.push({ method, path });
      const content = Buffer.concat(await incoming.toArray());
      const call = { method, path, body: content.toString() };
      const trap = this.#traps.find((each) => each.matches(call));
      this.#traps = this.#traps.filter((each) => each !== trap);
      const holdIf = async (when: Trap["when"]): Promise<boolean> => {
        if (trap?.when !== when) return true;
        trap.call = call;
        return trap.outcome;
      };
      if (!(await holdIf("before"))) return void response.destroy();
      const answer = await this.#forward(incoming, content);
      const answered = Buffer.concat(await answer.toArray());
      if (!(await holdIf("after"))) return void response.destroy();
      response.writeHead(answer.statusCode ?? 502, endToEnd(answer.headers)).end(answered);
    } catch {
      // One of the two ends has gone away.
      response.destroy();
    }
  }

  #forward({ method, url, headers }: IncomingMessage, content: Buffer): Promise<IncomingMessage> {
    const options = { method, headers: endToEnd(headers), agent: this.#agent };
    return new Promise((resolve, reject) => {
      request(`${this.#target}${url}`, options, resolve).on("error", reject).end(content);
    });
  }
}

/** Without the headers that are about one connection. */
function endToEnd(headers: IncomingHttpHeaders): IncomingHttpHeaders {
  const hopByHop = /^(host|connection|keep-alive|transfer-encoding|expect)$/;
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !hopByHop.test(name)));
}

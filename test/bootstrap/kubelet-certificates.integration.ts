import { expect, test } from "@jest/globals";
import { ask } from "../kit/python.ts";
import { signingRequest } from "../kit/signing-request.ts";

const program = `from quorate.agent.kubelet_certificates import objection
from quorate.peers import Peer
known = [Peer("one", "europe-west1-b", "10.0.0.1"), Peer("two", "europe-west1-c", "10.0.0.2")]
answer = lambda request: objection(request, "acme", lambda name: [each for each in known if each.name == name])`;

const subject = "/O=system:nodes/CN=system:node:one";
const own = "subjectAltName=DNS:one,IP:10.0.0.1";
const honest = signingRequest(subject, own);
const [foreign, odd] = ["its SANs do not match its instance", "it is not a valid kubelet CSR"];

function request(pem: string, sender: object = {}, name = "csr-x7k2") {
  return {
    metadata: { name },
    spec: { request: btoa(pem), username: "system:node:one", groups: ["system:nodes"], ...sender },
  };
}

const also = (name: string) => request(signingRequest(subject, `${own},${name}`));

test.each<[string, object, string | null]>([
  ["its own name and address", request(honest), null],
  ["its full name", also("DNS:one.europe-west1-b.c.acme.internal"), null],
  ["another node's address", also("IP:10.0.0.2"), foreign],
  ["another node's name", also("DNS:two"), foreign],
  ["the API's name", also("DNS:kubernetes.default.svc"), foreign],
  ["a name that is no host's", also("URI:spiffe://one"), odd],
  ["a CA", request(signingRequest(subject, own, "basicConstraints=CA:TRUE")), odd],
  ["no name", request(signingRequest(subject)), odd],
  ["two things in one", request(signingRequest(subject, "subjectAltName=DNS:two") + honest), odd],
  ["half a request", request(honest.replace(/\n.{64}\n.{64}\n(?=.*\n-)/, "\n")), odd],
  ["a name that would lead to another path", request(honest, {}, "other?"), odd],
  [
    "another node's subject",
    request(honest, { username: "system:node:two" }),
    "its subject does not match the requester",
  ],
  [
    "a second group",
    request(signingRequest(`/O=system:masters${subject}`, own)),
    "its subject does not match the requester",
  ],
  [
    "anything by a token of Google's alone",
    request(honest, { groups: ["quorate:workers"] }),
    "the requester is not a node",
  ],
  [
    "an instance that is gone",
    request(signingRequest(`${subject}x`, "subjectAltName=DNS:onex"), { username: "system:node:onex" }),
    foreign,
  ],
])(
  "C2: a kubelet gets a serving certificate for its own instance only: it asks for %s",
  async (_, asked, objection) => {
    expect(await ask(program, [[asked]])).toEqual([objection]);
  },
);

import { type GcloudPlace, gcloudPlace } from "../../adapters/surroundings/gcloud-configuration.ts";
import { ownAddress } from "../../adapters/surroundings/own-address.ts";
import { zonesNow } from "../../adapters/surroundings/zones-now.ts";
import { clientIp } from "../../local-cloud/namespaces/network/router.ts";
import { localCloudUrl } from "../../terraform/environment.ts";

/** What can be found out about somebody's world, so that `quorate init` proposes what is there, and takes nothing else. */
export interface Surroundings {
  readonly gcloud: GcloudPlace;
  /** The zones of a region, none where there is no such region; undefined where nobody can say. */
  zones(project: string, region: string): Promise<readonly string[] | undefined>;
  /** The IPv4 address of this machine as the cloud sees it; undefined where it cannot be found out. */
  address(): Promise<string | undefined>;
}

/** Those of this process. Each question is asked once, when its answer is needed. */
export function surroundings(env = process.env): Surroundings {
  const zones = new Map<string, ReturnType<Surroundings["zones"]>>();
  let address: ReturnType<Surroundings["address"]> | undefined;
  return {
    gcloud: gcloudPlace(env),
    zones: (project, region) => {
      const place = `${project}/${region}`;
      const asked = zones.get(place) ?? zonesNow(env, { project, region });
      zones.set(place, asked);
      return asked;
    },
    address: () => {
      address ??= localCloudUrl(env) === undefined ? ownAddress() : Promise.resolve(clientIp);
      return address;
    },
  };
}

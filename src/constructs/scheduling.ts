/** The scheduling of machines with GPUs, which cannot migrate. Without a provisioning model, the provider sends an empty one. */
export const stopsForMaintenance = { onHostMaintenance: "TERMINATE", provisioningModel: "STANDARD" };

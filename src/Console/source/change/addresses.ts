// Parameters are texts to the core, and most agents look at an address only when they start: a slip is caught here.
import type { FieldProblem } from "../api/failures";
import { declared, titleOf, type Declared } from "../api/objects";
import { differencesOf } from "../manifest/differences";

const isIPv4 = (text: string) => /^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(?!$)|$)){4}$/.test(text);
const isIPv6 = (text: string) => text.includes(":") && URL.canParse(`https://[${text.replace(/%\w+$/, "")}]/`);

/** Fields and parameters that take addresses or names of hosts, each maybe with a port or the length of its network. */
const takesHosts = /[._-](ip|ipaddr|addr|address|host|hostname|host_list|server|portals|gateway|broadcast|clientspec)$/;

/** Says what is wrong with a value that is meant as an address: "10.1.4.300", "10.1.4.0/33". A host's name passes. */
function hostProblem(value: string): string {
  const [, address, length = "0", port = "1"] = /^(\d+\.[\d.]+)(?:\/(\d+))?(?::(\d+))?$/.exec(value) ?? [];
  if (!address) return "";
  if (!isIPv4(address)) return `'${address}' is not an IP address: expected four numbers from 0 to 255, such as 10.1.4.150.`;
  if (Number(length) > 32) return `'${length}' is not a prefix length: expected 0 to 32.`;
  return Number(port) > 65_535 ? `'${port}' is not a port: expected 1 to 65535.` : "";
}

/** The agent of a service's address takes nothing but an address. */
function serviceProblem(path: string, value: string, ip: string): string {
  if (path === "spec.parameters.ip")
    return isIPv4(value) || isIPv6(value)
      ? ""
      : hostProblem(value) || `'${value}' is not an IP address: expected one such as 10.1.4.150 or fd00::150.`;
  const bits = isIPv6(ip) ? 128 : 32;
  return path !== "spec.parameters.cidr_netmask" || isIPv4(value) || (/^\d+$/.test(value) && Number(value) <= bits)
    ? ""
    : `'${value}' is not a prefix length: expected 0 to ${bits}.`;
}

/** Finds what cannot be an address among the values that objects change. */
export const addressProblems = (objects: readonly Declared[]): FieldProblem[] =>
  objects.flatMap((object) => {
    const about = titleOf(object);
    const service = object.spec.case === "resource" && object.spec.value.agent === "ocf:heartbeat:IPaddr2" ? object.spec.value : undefined;
    return differencesOf(declared.value?.get(about), object).flatMap(({ path, after }) => {
      if (!after || !path.startsWith("spec.")) return [];
      const text =
        (service && serviceProblem(path, after, service.parameters.ip ?? "")) ||
        (takesHosts.test(path) &&
          after
            .split(/[\s,]+/)
            .map(hostProblem)
            .find(Boolean));
      return text ? [{ about, path, text }] : [];
    });
  });

using System.Net;
using System.Text.RegularExpressions;
using static Microkernel.V1.Object;

namespace Microkernel.Model.Validation.Rules;

/// <summary>Validates the arbiter, the fence device that decides between two nodes.</summary>
internal static partial class ArbiterRules
{
    private const string Disks = "disks";
    private const string Server = "server";
    private const string Fingerprint = "fingerprint";
    private const string Gateway = "gateway";
    private const string Key = "key";

    public static void Check(ObjectSet set, ProblemCollector problems)
    {
        var arbiters = set.Of(SpecOneofCase.FenceDevice)
            .Where(device => device.FenceDevice.Agent == BuiltInDevices.Arbiter).ToList();
        foreach (var arbiter in arbiters)
        {
            CheckParameters(arbiter, problems);
        }

        foreach (var further in arbiters.Skip(1))
        {
            problems.Add(
                further, "spec.agent", BuiltInDevices.Arbiter, $"{arbiters[0].Name()} is the arbiter already",
                "one in a cluster");
        }

        foreach (var level in set.Of(SpecOneofCase.FencingLevel))
        {
            var steps = level.FencingLevel.Devices;
            if (steps.FirstOrDefault(step => arbiters.Exists(arbiter => arbiter.Name() == step.Device)) is not { } step)
            {
                continue;
            }

            if (steps.Count > 1 || step.Parameters.Count + step.SecretParameters.Count > 0)
            {
                problems.Add(
                    level, "spec.devices", step.Device, "An arbiter is the same for both nodes, and proof by itself",
                    "no other device and no parameters on its level");
            }
        }
    }

    private static void CheckParameters(V1.Object arbiter, ProblemCollector problems)
    {
        var (given, secrets) = (arbiter.FenceDevice.Parameters, arbiter.FenceDevice.SecretParameters);
        foreach (var (name, value) in given)
        {
            if (Expected(name, value) is var (message, expected))
            {
                problems.Add(
                    arbiter, FieldNames.Join("spec.parameters", name), name == Key ? null : value, message, expected);
            }
        }

        if (given.ContainsKey(Disks) == given.ContainsKey(Server))
        {
            problems.Add(
                arbiter, "spec.parameters", null, "An arbiter is on disks or on a server",
                $"either {Disks} or {Server}");
        }
        else if (given.ContainsKey(Server)
            && !(given.ContainsKey(Fingerprint) && (secrets.ContainsKey(Key) || given.ContainsKey(Key))))
        {
            problems.Add(arbiter, "spec.parameters", null, "The server and the cluster have to know each other",
                $"{Fingerprint} and the secret {Key}, which 'microkernel-arbiter add' prints");
        }
    }

    private static (string Message, string Expected)? Expected(string name, string value)
    {
        var items = value.Split(',', StringSplitOptions.TrimEntries);
        return name switch
        {
            Disks => items.Length is 1 or 3 && items.All(path => path.StartsWith('/'))
                && items.Distinct().Count() == items.Length
                ? null
                : ("Not one disk or three",
                    "absolute paths with commas between them, such as /dev/disk/by-id/wwn-0x5000c500a1b2c3d4"),
            Server => Uri.TryCreate($"tls://{value}", UriKind.Absolute, out var uri)
                && uri is { PathAndQuery: "/", UserInfo: "", Host.Length: > 0 }
                ? null
                : ("Not a server", "HOST or HOST:PORT, such as nas.example.org:7410 or [fd00::9]"),
            Fingerprint =>
                Sha256().IsMatch(value) ? null : ("Not a fingerprint", "the 64 hexadecimal digits of a SHA-256"),
            Gateway => items.All(address => IPAddress.TryParse(address, out _))
                ? null
                : ("Not an address", "IP addresses with commas between them"),
            Key => ("The key is a secret", "it in spec.secretParameters: --secret key"),
            _ => ("An arbiter has no such parameter", $"{Disks}, {Server}, {Fingerprint} or {Gateway}"),
        };
    }

    [GeneratedRegex(@"^([0-9A-Fa-f]{2}:?){32}\z")]
    private static partial Regex Sha256();
}

using System.Text;
using Google.Protobuf.Collections;
using Microkernel.V1;
using static Microkernel.V1.Object;

namespace Microkernel.Model.Validation.Rules;

/// <summary>
/// Sizes of parameters. A driver gets all of them in one message, and Linux refuses a program a variable that is too
/// long: a resource with more would be declared, and never start.
/// </summary>
internal static class ParameterSizeRules
{
    /// <summary>Checks the parameters that an object has itself.</summary>
    public static void Check(V1.Object o, ProblemCollector problems)
    {
        foreach (var (plain, _, path) in Of(o))
        {
            foreach (var (name, value) in plain.Where(one => BytesOf(one) > Limits.ParameterBytes))
            {
                problems.Add(o, FieldNames.Join(path, name), value, "Too long",
                    $"at most {Limits.ParameterBytes} bytes in UTF-8, with its name: agents take no longer variable");
            }

            CheckAll(o, path, plain.Sum(BytesOf), problems);
        }
    }

    /// <summary>Checks them together with the secrets that they name.</summary>
    public static void Check(ObjectSet set, ProblemCollector problems)
    {
        foreach (var o in set.All)
        {
            foreach (var (plain, secret, path) in Of(o).Where(one => one.Secret.Count > 0))
            {
                var own = plain.Sum(BytesOf);
                if (own <= Limits.ParametersBytes)
                {
                    CheckAll(o, path, own + secret.Sum(one => BytesOf(set, one)), problems);
                }
            }
        }
    }

    private static void CheckAll(V1.Object o, string path, long bytes, ProblemCollector problems)
    {
        if (bytes > Limits.ParametersBytes)
        {
            problems.Add(o, path, null, $"The parameters have {bytes} bytes together, secrets included",
                $"at most {Limits.ParametersBytes}; the agent can read a long text from a file");
        }
    }

    private static long BytesOf(KeyValuePair<string, string> parameter) =>
        Encoding.UTF8.GetByteCount(parameter.Key) + Encoding.UTF8.GetByteCount(parameter.Value);

    private static long BytesOf(ObjectSet set, KeyValuePair<string, SecretReference> parameter) =>
        Encoding.UTF8.GetByteCount(parameter.Key)
        + (set.Find(SpecOneofCase.Secret, parameter.Value.Secret) is { } secret
            && secret.Secret.Values.TryGetValue(parameter.Value.Key, out var stored)
                ? StoredSecret.ClearBytes(stored)
                : 0);

    private static IEnumerable<(MapField<string, string> Plain, MapField<string, SecretReference> Secret,
        string Path)> Of(
        V1.Object o) => o.SpecCase switch
        {
            SpecOneofCase.Resource => [(o.Resource.Parameters, o.Resource.SecretParameters, "spec.parameters")],
            SpecOneofCase.FenceDevice =>
                [(o.FenceDevice.Parameters, o.FenceDevice.SecretParameters, "spec.parameters")],
            SpecOneofCase.FencingLevel => o.FencingLevel.Devices.Select(
                (device, i) => (device.Parameters, device.SecretParameters, $"spec.devices[{i}].parameters")),
            _ => [],
        };
}

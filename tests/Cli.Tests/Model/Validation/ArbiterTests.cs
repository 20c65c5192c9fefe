using Microkernel.Manifests;
using Microkernel.Model.Validation;

namespace Microkernel.Model.Tests.Validation;

public class ArbiterTests
{
    private const string Arbiter = "agent: arbiter, parameters: { disks: /dev/a }";

    [Theory]
    [InlineData("", "either disks or server")]
    [InlineData("disks: '/dev/a,/dev/b'", "Not one disk or three")]
    [InlineData("disks: '/dev/a,/dev/a,/dev/b'", "Not one disk or three")]
    [InlineData("disks: /dev/a, gateway: router", "Not an address")]
    [InlineData("disks: /dev/a, disk: /dev/b", "no such parameter")]
    [InlineData("server: nas", "fingerprint and the secret key")]
    [InlineData("server: 'https://nas/'", "Not a server")]
    public void Arbiter_WithWrongParameters_IsRefused(string parameters, string expected) => Assert.Contains(
        ObjectValidator.ValidateSet(Pair($"agent: arbiter, parameters: {{ {parameters} }}")),
        problem => problem.ToString().Contains(expected, StringComparison.Ordinal));

    [Fact]
    public void Arbiter_ASecondOne_IsRefused() => Assert.Contains(
        "is the arbiter already", Assert.Single(ObjectValidator.ValidateSet(Pair(Arbiter, Arbiter))).ToString(),
        StringComparison.Ordinal);

    [Theory]
    [InlineData(true, "agent: fence_ipmilan")]
    [InlineData(true, "agent: fence_redfish", "agent: watchdog")]
    [InlineData(false, "agent: fence_ipmilan", "agent: fence_apc_snmp")]
    [InlineData(false, "agent: fence_ipmilan", Arbiter)]
    public void Pair_FencedOnlyByWhatLosesPowerWithItsHost_IsWarnedOf(bool warns, params string[] devices) =>
        Assert.Equal(warns, Warnings.Find(Pair(devices))
            .Any(warning => warning.Contains("do not survive a loss of power", StringComparison.Ordinal)));

    /// <summary>Two nodes, and each device as a level of both.</summary>
    private static List<V1.Object> Pair(params string[] devices)
    {
        string[] nodes = ["a", "b"];
        var manifests = nodes.Select(node => $"kind: Node\nmetadata: {{ name: {node} }}\nspec: {{}}\n")
            .Concat(devices.SelectMany((device, i) => nodes
            .Select(node =>
                $"kind: FencingLevel\nmetadata: {{ name: {node}-{i} }}\nspec: {{ node: {node}, level: {i + 1}, devices: [{{ device: d{i} }}] }}\n")
            .Append($"kind: FenceDevice\nmetadata: {{ name: d{i} }}\nspec: {{ {device} }}\n")));
        return [.. ManifestReader.Read(string.Join("---\n", manifests)).Select(manifest => manifest.Object)];
    }
}

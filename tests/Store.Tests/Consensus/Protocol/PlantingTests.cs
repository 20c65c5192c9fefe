using System.Runtime.CompilerServices;
using System.Text;
using Microkernel.Consensus.Protocol;

namespace Consensus.Tests.Protocol;

/// <summary>What <c>packaging/dist.proj</c> relies on when it keeps planted defects out of what is shipped.</summary>
public sealed class PlantingTests
{
    [Fact]
    public void Defect_InTheSources_IsNamedOnlyInCallsThatTheCompilerLeavesOut()
    {
        var lines = Directory.GetFiles(
            Path.Combine(Root(), "src/Core/Consensus"), "*.cs", SearchOption.AllDirectories)
            .SelectMany(File.ReadLines).ToList();

        Assert.All(Enum.GetValues<PlantedDefects>().Except([PlantedDefects.None]), defect =>
        {
            var uses = lines.FindAll(line => line.Contains($"PlantedDefects.{defect}", StringComparison.Ordinal));
            Assert.NotEmpty(uses);
            Assert.All(uses, use => Assert.Matches(@"^ +[\w.]+\.Plant\(PlantedDefects\.", use));
        });
    }

    [Fact]
    public void Assembly_WithDefects_HasTheTextThatPackagingRefuses()
    {
        const string Text = "planted defects are compiled in";

        Assert.Contains(
            Text, File.ReadAllText(typeof(RaftNode).Assembly.Location, Encoding.Latin1), StringComparison.Ordinal);
        Assert.Contains(Text, File.ReadAllText(Path.Combine(Root(), "packaging/dist.proj")), StringComparison.Ordinal);
    }

    private static string Root([CallerFilePath] string path = "") =>
        Path.Combine(Path.GetDirectoryName(path)!, "../../../..");
}

using Microkernel.Cli.Terminals;

namespace Microkernel.Cli.Tests.Commands;

public class ThinProgramTests
{
    [Theory]
    [InlineData("status", true)]
    [InlineData("--server a:7400 -o json get resource import", true)]
    [InlineData("create volume data fast:20G", true)]
    [InlineData("node down --wait --force", true)]
    [InlineData("import cib.xml", false)]
    [InlineData("node upgrade", false)]
    [InlineData("complete -- sta", false)]
    [InlineData("status --help", false)]
    [InlineData("help status", false)]
    [InlineData("help --all", false)]
    [InlineData("--version", false)]
    [InlineData("--read-manifests", false)]
    [InlineData("node", false)]
    [InlineData("imprt", false)]
    [InlineData("move --bogus", false)]
    public void CommandLine_IsLeftToTheFullProgramUnlessItIsACorrectEverydayCommand(string line, bool isThin) =>
        Assert.Equal(isThin, MkctlApplication.ParseThin(line.Split(' '), Terminal.OfProcess()) is not null);
}

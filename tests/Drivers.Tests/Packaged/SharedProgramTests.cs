using System.Diagnostics;
using System.Xml.Linq;

namespace Microkernel.Drivers.Tests.Packaged;

/// <summary>The one program that the packages have for all drivers and sidecars.</summary>
public sealed class SharedProgramTests : IDisposable
{
    private const string Md = "microkernel-driver-md", MdSummary = "Joins the disks of several hosts";

    private static readonly string Shared = Path.Combine(AppContext.BaseDirectory, "microkernel-sidecars");

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Start_UnderAnUnknownName_ListsEveryDriverAndSidecar()
    {
        var names =
            from kind in (string[])["Drivers", "Sidecars"]
            from folder in Directory.GetDirectories(Path.Combine(Repository.Root, "src", kind))
            from project in Directory.GetFiles(folder, "*.csproj")
            select XDocument.Load(project).Descendants("AssemblyName").Single().Value;

        var ended = await Subprocess.RunAsync(Link("other", Shared));

        Assert.Equal(2, ended.ExitCode);
        var lines = ended.Error.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        Assert.StartsWith("'other' is not the name of a driver or sidecar", lines[0], StringComparison.Ordinal);
        Assert.Equal(names.Order(), lines[1..].Order());
    }

    [Fact]
    public async Task Start_ThroughSeveralLinks_RunsWhatTheLastOneNames()
    {
        Link(Md, Shared);

        var ended = await Subprocess.RunAsync(Link("entrypoint", Md), "--help");

        Assert.Contains(MdSummary, ended.Succeeded(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Start_FoundInPath_IgnoresALinkOfThatNameInTheWorkingDirectory()
    {
        Directory.CreateDirectory(_folder.File("bin"));
        Link($"bin/{Md}", Shared);
        Link(Md, "microkernel-driver-xen");
        var start = new ProcessStartInfo("env", [$"PATH={_folder.File("bin")}", Md, "--help"])
        {
            WorkingDirectory = _folder.Path,
        };

        var ended = await Subprocess.RunAsync(start);

        Assert.Contains(MdSummary, ended.Succeeded(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Start_UnderADriversNameWithAVersion_RunsThatDriver()
    {
        var ended = await Subprocess.RunAsync(Link($"{Md}-0.3.0", Shared), "--help");

        Assert.Contains(MdSummary, ended.Succeeded(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("microkernel-sidecars")]
    [InlineData("candidate")]
    public async Task Start_ByACoreUnderAnyName_RunsTheDriverThatTheCoreNames(string name)
    {
        var start = new ProcessStartInfo(Link(name, Shared), ["--help"]);
        start.Environment["MICROKERNEL_DRIVER"] = "md";

        var ended = await Subprocess.RunAsync(start);

        Assert.Contains(MdSummary, ended.Succeeded(), StringComparison.Ordinal);
    }

    private string Link(string name, string target) => File.CreateSymbolicLink(_folder.File(name), target).FullName;
}

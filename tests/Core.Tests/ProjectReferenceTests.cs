using System.Reflection;
using System.Xml.Linq;

namespace Microkernel.Core.Tests;

/// <summary>Holds the projects of <c>src/</c> to the table in docs/architecture.md.</summary>
public sealed class ProjectReferenceTests
{
    private static readonly string Sources = Path.Combine(Repository.Root, "src");

    [Fact]
    public void Project_ReferencesWhatTheArchitectureSays()
    {
        var rows = File.ReadLines(Path.Combine(Repository.Root, "docs", "architecture.md"))
            .SkipWhile(line => line != "## Projects").Skip(1).TakeWhile(line => !line.StartsWith('#'))
            .Where(line => line.StartsWith("| `", StringComparison.Ordinal)).Select(line => line.Split('|'));
        var table = rows.SelectMany(cells => Words(cells[1]).Select(name => (name, References: Words(cells[3]))))
            .ToDictionary(row => row.name, row => string.Join(", ", row.References.Order()));

        Assert.Empty(
            from project in Directory.GetDirectories(Sources).SelectMany(Directory.GetDirectories)
                .SelectMany(folder => Directory.GetFiles(folder, "*.csproj"))
            let name = Path.GetRelativePath(Sources, Path.GetDirectoryName(project)!)
            let actual = string.Join(", ", ReferencesOf(project).Select(NameOf).Order())
            let allowed = table.GetValueOrDefault(name)
                ?? table.GetValueOrDefault($"{Path.GetDirectoryName(name)}/*", "(no row)")
            where actual != allowed
            select $"{name} references [{actual}], the table says [{allowed}]");
    }

    [Fact]
    public void Core_AlsoThroughOthers_HasNeitherSdkNorJournalNorReaders()
    {
        var projects = WithReferences(Path.Combine(Sources, "Core", "Host", "Microkernel.Core.csproj")).ToList();

        Assert.Equal(
            [
                "Api", "Consensus", "Host", "Kernel", "Linux", "Model", "Protos", "Rpc", "Scheduler", "Security",
                "Store", "StoreServer", "WebConsole",
            ],
            projects.Select(NameOf).Distinct().Order());
        Assert.DoesNotContain(
            projects.SelectMany(project => Items(project, "PackageReference")),
            package => package.Contains("sqlite", StringComparison.OrdinalIgnoreCase));
    }

    [Theory]
    [InlineData("Microkernel.Kernel", false)]
    [InlineData("Microkernel.Api", true)]
    public void AspNetCore_AlsoThroughOtherAssemblies_IsUsedByTheApiAndNotByTheKernel(string assembly, bool isUsed)
    {
        List<string> used = [assembly];
        for (var i = 0; i < used.Count && !IsAspNetCore(used[i]); i++)
        {
            var references = Assembly.Load(used[i]).GetReferencedAssemblies().Select(name => name.Name!)
                .Where(name => !name.StartsWith("System", StringComparison.Ordinal));
            used.AddRange([.. references.Except(used)]);
        }

        Assert.Equal(isUsed, used.Exists(IsAspNetCore));

        static bool IsAspNetCore(string name) => name.Contains("AspNetCore", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("src")]
    [InlineData("tests")]
    [InlineData("bench")]
    public void Project_CompilesNoFileOfAnother(string folder) => Assert.Empty(
        Directory.EnumerateFiles(Path.Combine(Repository.Root, folder), "*.csproj", SearchOption.AllDirectories)
            .SelectMany(project => Items(project, "Compile").Select(file => $"{project} links {file}")));

    private static IEnumerable<string> WithReferences(string project) =>
        ReferencesOf(project).SelectMany(WithReferences).Append(project);

    private static IEnumerable<string> ReferencesOf(string project) =>
        Items(project, "ProjectReference").Select(path => Path.GetFullPath(path, Path.GetDirectoryName(project)!));

    private static IEnumerable<string> Items(string project, string kind) =>
        XDocument.Load(project).Descendants(kind).Select(item => item.Attribute("Include")?.Value).OfType<string>();

    /// <summary>The project's folder; a reference to <c>Drivers/*/*.csproj</c> is named Drivers.</summary>
    private static string NameOf(string project) =>
        Path.GetFileName(Path.GetDirectoryName(project)!.TrimEnd('*', '/'));

    private static string[] Words(string cell) => cell.Split([',', ' ', '`'], StringSplitOptions.RemoveEmptyEntries);
}

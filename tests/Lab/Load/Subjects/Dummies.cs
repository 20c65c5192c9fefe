using Microkernel.EndToEnd.Load.Watching;

namespace Microkernel.EndToEnd.Load.Subjects;

/// <summary>Writes the manifest of many resources that cost a cluster manager work and do nothing.</summary>
public static class Dummies
{
    /// <summary>The manifest, as hosts see it.</summary>
    public const string Manifest = "/run/lab/dummies.yaml";

    /// <summary>Writes it where all hosts of a lab see it.</summary>
    /// <param name="lab">The lab.</param>
    /// <param name="count">How many.</param>
    /// <param name="generation">Another one than before has all of them restarted when it is applied.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public static Task WriteAsync(Lab lab, int count, int generation, CancellationToken cancellationToken)
    {
        var objects = Enumerable.Range(1, count).Select(number => $$"""
            kind: Resource
            metadata: { name: dummy-{{number:0000}} }
            spec: { agent: "ocf:pacemaker:Dummy", parameters: { state: {{ServiceFiles.PathOf(number, generation)}} } }
            """);
        var file = Path.Combine(lab.Directory, "shared", Path.GetFileName(Manifest));
        return File.WriteAllTextAsync(file, string.Join("\n---\n", objects) + '\n', cancellationToken);
    }
}

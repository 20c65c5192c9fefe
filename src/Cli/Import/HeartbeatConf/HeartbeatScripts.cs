using System.Text;
using System.Text.RegularExpressions;
using Microkernel.Import.Sources;
using Microkernel.Model;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.HeartbeatConf;

/// <summary>
/// The scripts that haresources names. Heartbeat looked for them in its own folder before /etc/init.d, never monitored
/// them, and read the output of "status" instead of its exit code.
/// </summary>
internal static partial class HeartbeatScripts
{
    private const string Folder = "/etc/ha.d/resource.d";
    private const string Contract = "must answer \"status\" by its exit code, 0 if it runs and 3 if it is stopped";

    /// <param name="haresources">The files that were imported.</param>
    /// <param name="others">The files that are no configuration.</param>
    /// <param name="context">The import.</param>
    public static void Locate(
        IReadOnlyList<SourceElement> haresources, IReadOnlyList<ImportInput> others, ImportContext context)
    {
        foreach (var draft in context.Drafts.Where(d => haresources.Any(root => root.File == d.Source.File)).ToList())
        {
            if (draft.Object.Resource?.Agent.Split(':') is ["lsb", var name]
                && !context.Options.ResourceAgents.Values.Contains($"lsb:{name}"))
            {
                Locate(draft, name, [.. others.Where(file => Path.GetFileName(file.Path) == name)], context);
            }
        }
    }

    private static void Locate(ObjectDraft draft, string name, List<ImportInput> copies, ImportContext context)
    {
        var own = copies.FindAll(file => FolderOf(file) == "resource.d");
        var path = own.Count > 0 ? $"{Folder}/{name}" : Path.Combine("/etc/init.d", name);
        if ((own.Count > 0 ? own : copies).Exists(IgnoresStatus))
        {
            context.GroupOf(draft)?.Object.Group.Members.Remove(draft.Object.Name());
            context.LeaveOut(
                draft,
                $"{path} has no action \"status\", so it would count as active on every host. It {Contract}: add that,"
                    + " and import again");
            return;
        }

        if (own.Count > 0)
        {
            draft.Object.Resource.Agent = $"lsb:{path}";
        }

        var isLocated = own.Count > 0 || name.StartsWith('/') || copies.Exists(file => FolderOf(file) == "init.d");
        context.Say(
            ChangedMeaning, draft.Source, draft.Source.Title,
            isLocated ? $"keep {path} on each node. It {Contract}; Heartbeat read only its output"
                : $"the script is taken to be in /etc/init.d; if it is in {Folder}, import that folder too. It"
                    + $" {Contract}; Heartbeat read only its output",
            draft);
    }

    private static string? FolderOf(ImportInput file) =>
        Path.GetFileName(Path.GetDirectoryName(Path.GetFullPath(file.Path)));

    private static bool IgnoresStatus(ImportInput script) =>
        !script.Content.Span.Contains((byte)0) && !Status().IsMatch(Encoding.UTF8.GetString(script.Content.Span));

    // The word outside of a comment and the usage, or the action handed on to another program.
    [GeneratedRegex(
        @"^((?![Uu]sage)[^#\n])*(\bstatus\b|\$\{?[@*]|\binit-d-script\b"
            + @"|(/[\w.-]+|\bservice[ \t]+\S+|\bsystemctl)[ \t]+""?\$\{?1\b)",
        RegexOptions.Multiline)]
    private static partial Regex Status();
}

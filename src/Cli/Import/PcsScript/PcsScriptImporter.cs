using Microkernel.Import.Cib;
using Microkernel.Import.CorosyncConf;
using Microkernel.Import.Shell;
using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.PcsScript;

/// <summary>
/// Imports shell scripts of pcs commands, one after the other: each command changes a configuration that is empty at
/// first, as it would with <c>pcs -f</c>, and the outcome is imported as a CIB is.
/// </summary>
internal static class PcsScriptImporter
{
    /// <summary>Returns an element that holds the text: what a command means depends on the files before it.</summary>
    public static SourceElement Read(ReadOnlyMemory<byte> content, SourceFile file) =>
        new(file.Name, 1, 1, SourceStyle.Commands) { IsHandled = true, Text = SourceText.Decode(content) };

    public static void Import(IReadOnlyList<SourceElement> roots, ImportContext context) =>
        Import(roots, context, (text, _) => ShellScript.Read(text));

    /// <summary>Imports files whose text stands for commands of pcs.</summary>
    public static void Import(
        IReadOnlyList<SourceElement> roots, ImportContext context, Func<string, SourceFile, List<ShellCommand>> read)
    {
        var (cib, changes) = (new PcsCib(roots[0].File), 0);
        var firsts = new Dictionary<string, SourceFile>(StringComparer.Ordinal);
        foreach (var root in roots)
        {
            var text = root.Text;
            root.TakeWhole();
            if (firsts.TryAdd(text, cib.File = root.File))
            {
                changes += Run(read(text, root.File), root, cib, context);
            }
            else
            {
                context.Say(
                    Mapped, root.File, 1, 1, string.Empty, $"the same as {firsts[text].ShortName}, which is taken");
            }
        }

        if (changes == 0)
        {
            context.Say(context.Drafts.Count == 0 ? Error
                : LeftOut, roots[0].File, 1, 1, string.Empty, "None of its commands can be imported");
            return;
        }

        ImportSetup(cib, context);
        ReportAgentsOperations(cib, context);
        roots[0].Add(cib.Configuration);
        CibImporter.ImportConfiguration(cib.Configuration, context);
    }

    // Returns how many commands were carried out.
    private static int Run(List<ShellCommand> commands, SourceElement root, PcsCib cib, ImportContext context)
    {
        var changes = 0;
        var unpushed = new Dictionary<string, PcsCall>(StringComparer.Ordinal);
        foreach (var command in commands)
        {
            if (command.Program != "pcs")
            {
                root.Add(OtherCommands.ToElement(command));
                continue;
            }

            var call = new PcsCall(command);
            if (call.Left.Take(3).ToList() is ["cluster", "cib-push" or "push", ..])
            {
                call.Left.ToList().ForEach(word => unpushed.Remove(word));
            }

            if (PcsCommands.WhyIdle(call, isWhole: command.Damage is null) is { } why)
            {
                Say(NoCounterpart, call, command.Line, why);
                continue;
            }

            cib.LacksResources |= command.Damage is not null && call.Left.Take(2).SequenceEqual(["resource", "create"]);
            try
            {
                PcsCommands.Run(command.Damage is null ? call : throw command.Damage, cib);
            }
            catch (DamagedSourceException e)
            {
                Say(LeftOut, call, e.Line, e.Message);
                continue;
            }

            changes++;
            if (call.Options.TryGetValue("-f", out var file))
            {
                unpushed.TryAdd(file.Text, call);
            }

            Say(command.IsConditional ? ChangedMeaning : Mapped, call, command.Line, command.IsConditional
                ? OtherCommands.Conditional : "carried out");
        }

        foreach (var (file, call) in unpushed)
        {
            Say(ChangedMeaning, call, call.Place.Line,
                $"the script never pushes {file} to the cluster; what it has is imported all the same");
        }

        return changes;

        void Say(ImportSeverity severity, PcsCall call, int line, string outcome) =>
            context.Say(severity, root.File, line, 1, call.Title, outcome);
    }

    private static void ImportSetup(PcsCib cib, ImportContext context)
    {
        if (cib.Corosync is not { } setup)
        {
            return;
        }

        if (context.Drafts.Any(draft => draft.Source.Name == "totem"))
        {
            context.Say(NoCounterpart, setup, "corosync.conf contains its result, and is used instead");
            return;
        }

        CorosyncConfImporter.Import(setup, context);
        UnreadElements.Report(
            setup, UnsupportedCorosyncSettings.OfElement, UnsupportedCorosyncSettings.OfAttribute, context);
    }

    // A stop that times out has its node fenced.
    private static void ReportAgentsOperations(PcsCib cib, ImportContext context)
    {
        foreach (var primitive in cib.WithAgentsOperations.Where(cib.Has))
        {
            var timed = cib.Child(primitive, "operations").Children.Where(op => op.Find("timeout") is not null)
                .Select(op => op.Find("name")!.Value).ToList();
            if (!timed.Contains("start") || !timed.Contains("stop"))
            {
                context.Say(
                    ChangedMeaning, primitive, primitive.Title,
                    "pcs added the timeouts that the agent advises, which the script lacks; they count here too,"
                        + " unless the Cluster has an operationTimeout: then set those that `mkctl agent show` lists,"
                        + " or import the file of `pcs cluster cib`");
            }
        }
    }
}

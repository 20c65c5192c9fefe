using System.Globalization;
using System.Text.RegularExpressions;
using Google.Protobuf;
using Microkernel.Model;
using Microkernel.Model.Validation;
using static Microkernel.V1.Object;

namespace Microkernel.Import;

/// <summary>
/// Takes out what the cluster would not accept: a field where the rest can stand without it, else the object. One
/// mistake in the source does not stop everything else.
/// </summary>
internal static partial class InvalidParts
{
    // An object that goes may take others with it that name it.
    private const int RoundsMax = 100;

    public static void LeaveOut(ImportContext context)
    {
        var cleared = new HashSet<(V1.Object, string)>();
        for (var round = 0; round < RoundsMax; round++)
        {
            var problems = ObjectValidator.ValidateSet([.. context.Drafts.Select(d => d.Object)]);
            if (problems.Count == 0)
            {
                return;
            }

            // From the last to the first, as a member that goes changes the places of those behind it.
            var drafts = context.Drafts.ToLookup(d => (d.Object.KindName(), d.Object.Name()));
            foreach (var problem in problems.DistinctBy(p => (p.Kind, p.Name, p.Path)).Reverse())
            {
                if (drafts[(problem.Kind, problem.Name)].LastOrDefault() is { } draft && context.Drafts.Contains(draft))
                {
                    LeaveOut(problem, draft, cleared, context);
                }
            }
        }
    }

    private static void LeaveOut(
        FieldProblem problem, ObjectDraft draft, HashSet<(V1.Object, string)> cleared, ImportContext context)
    {
        var isField = (problem.Path.EndsWith(']')
            || (problem.Value is not null && cleared.Add((draft.Object, problem.Path))))
            && Clear(draft.Object, problem.Path);
        if (!isField && draft.Object.SpecCase is SpecOneofCase.Cluster or SpecOneofCase.Node)
        {
            context.Say(ImportSeverity.Error, draft.Source, string.Empty, problem.ToString());
            return;
        }

        if (isField)
        {
            context.SayOnce(ImportSeverity.LeftOut, draft.Source, problem.ToString());
        }
        else
        {
            context.LeaveOut(draft, problem.ToString());
        }
    }

    // Parameters are the agent's: without one of them it would do something else.
    private static bool Clear(V1.Object o, string path)
    {
        IMessage? at = o;
        var steps = path.Split('.');
        for (var i = 0; i < steps.Length; i++)
        {
            var step = Step().Match(steps[i]);
            var field = at?.Descriptor.Fields.InDeclarationOrder()
                .FirstOrDefault(f => f.JsonName == step.Groups["name"].Value);
            if (at is null || field is null || field.IsMap)
            {
                return false;
            }

            var value = field.Accessor.GetValue(at);
            var isLast = i == steps.Length - 1;
            if (step.Groups["index"] is { Success: true } index)
            {
                var list = (System.Collections.IList)value;
                var place = int.Parse(index.Value, CultureInfo.InvariantCulture);
                if (place >= list.Count)
                {
                    return false;
                }

                if (isLast)
                {
                    list.RemoveAt(place);
                    return true;
                }

                at = list[place] as IMessage;
            }
            else if (isLast)
            {
                field.Accessor.Clear(at);
                return true;
            }
            else
            {
                at = value as IMessage;
            }
        }

        return false;
    }

    [GeneratedRegex(@"^(?<name>\w+)(\[(?<index>\d+)\])?$")]
    private static partial Regex Step();
}

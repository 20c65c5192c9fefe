using Microkernel.V1;

namespace Microkernel.Drill;

/// <summary>Fills in and reads the facts of a host.</summary>
internal static class HostFactExtensions
{
    private const int NeedsMax = 400;

    public static bool Exists(this HostFact fact) => fact.Type.Length > 0;

    public static string Trait(this HostFact fact, string name) => fact.Traits.GetValueOrDefault(name, "");

    public static void AddFlaw(this HostFact fact, string code, string text, Effect effect = Effect.FailsStart) =>
        fact.Flaws.Add(new HostFlaw { Code = code, Text = text, Effect = effect });

    public static void AddNeed(this HostFact fact, Evidence evidence, Kind kind, string name, string user = "") =>
        fact.AddNeed(evidence, new HostQuestion { Kind = kind, Name = name, User = user });

    public static void AddPath(this HostFact fact, Evidence evidence, Use use, string path, string user)
    {
        if (path.StartsWith('/') && !PathNames.IsOfKernel(path))
        {
            fact.AddNeed(evidence, new HostQuestion { Kind = Kind.Path, Name = path, Use = use, User = user });
        }
    }

    public static void AddNeed(this HostFact fact, Evidence evidence, HostQuestion question)
    {
        var need = new HostNeed { Evidence = evidence, Question = question };
        if (fact.Needs.Count == NeedsMax || fact.Needs.Contains(need))
        {
            return;
        }

        fact.Needs.Add(need);
        if (fact.Needs.Count == NeedsMax)
        {
            fact.NotChecked.Add($"more than {NeedsMax} dependencies of one service or file");
        }
    }
}

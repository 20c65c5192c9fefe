using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>Parameters that are secrets: a resource or device refers to a Secret for them.</summary>
internal static class CibSecrets
{
    // pcs and cibsecret leave this in the CIB, and the value in a file on each node.
    private const string Elsewhere = "lrm://";

    /// <summary>Tells whether a parameter is a secret: by its name, or as the old cluster kept it as one.</summary>
    public static bool Is(string name, string value) =>
        value.Length > 0 && (SecretWords.IsSecret(name) || value == Elsewhere);

    /// <summary>Keeps a value in the Secret of a resource or device, and returns that Secret.</summary>
    /// <param name="pair">The parameter.</param>
    /// <param name="name">Its name today.</param>
    /// <param name="references">The secret parameters of the resource or device.</param>
    /// <param name="secrets">Its Secret; null when there is none yet.</param>
    /// <param name="draft">The resource or device.</param>
    /// <param name="context">The import.</param>
    public static V1.Object Keep(
        NvPair pair, string name, IDictionary<string, SecretReference> references, V1.Object? secrets,
        ObjectDraft draft,
        ImportContext context)
    {
        secrets ??= SecretDrafts.Add(draft.Source, draft.Object.Name(), context);
        secrets.Secret.Values[name] = pair.Value;
        references[name] = new SecretReference { Secret = secrets.Name(), Key = name };

        // crm_report writes stars in place of values.
        var missing = pair.Value == Elsewhere
            ? $"the value is on the old cluster's nodes, where `cibsecret get RESOURCE {pair.Name}` prints it"
            : pair.Value.All(c => c == '*') ? "the value was masked when the file was saved" : null;
        context.Say(
            missing is null ? Mapped : LeftOut, pair.Element,
            missing is null ? $"{draft.Object.Title()} secret parameter {name}, kept in {secrets.Title()}"
                : $"{missing}: put it into {secrets.Title()}");
        return secrets;
    }
}

namespace Microkernel.Model.Validation.Rules;

/// <summary>Validates the numbers and addresses of nodes.</summary>
internal static class NodeRules
{
    public static void Check(V1.Object o, ProblemCollector problems)
    {
        if (o.Node is not { } node)
        {
            return;
        }

        if (node.Id > Limits.Nodes)
        {
            problems.Add(o, "spec.id", $"{node.Id}", "Out of range", $"1 to {Limits.Nodes}, or 0 to leave it as it is");
        }

        if (node.Addresses.Count > Limits.Rings)
        {
            problems.Add(o, "spec.addresses", $"{node.Addresses.Count}", "Too many", $"at most {Limits.Rings}");
        }

        foreach (var (i, text) in node.Addresses.Index().Where(address => !Addresses.TryParse(address.Item, out _)))
        {
            problems.Add(o, $"spec.addresses[{i}]", text, "Not an IP address", Addresses.Expected);
        }
    }
}

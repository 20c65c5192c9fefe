using Microkernel.Import.Cib;
using Microkernel.Import.Shell;
using Microkernel.Import.Sources;

namespace Microkernel.Import.PcsScript;

/// <summary>
/// Operations of a resource: behind <c>op</c> in create and update, and <c>resource op add</c> and <c>remove</c>.
/// </summary>
internal static class PcsOperations
{
    private const string MonitorInterval = "60s";

    /// <summary>Reads <c>ACTION NAME=VALUE ... [ACTION ...]</c>, up to a keyword.</summary>
    public static List<PcsOperation> Read(PcsCall call, params string[] until)
    {
        var operations = new List<PcsOperation>();
        while (call.IsAtName && !until.Contains(call.Peek))
        {
            operations.Add(new PcsOperation(call.Name("an operation"), call.Pairs()));
        }

        return operations.Count > 0 || !call.IsAtPair ? operations : throw call.Wrong("the name of an operation");
    }

    /// <summary>
    /// Gives a new resource its operations. Where none is a monitor, pcs adds the agent's, whose interval the file
    /// lacks.
    /// </summary>
    public static void Create(SourceElement primitive, List<PcsOperation> operations, PcsCib cib)
    {
        operations.ForEach(operation => Add(primitive, operation, cib));
        if (operations.Exists(operation => operation.Name.Text == "monitor"))
        {
            return;
        }

        var interval = primitive.Find("class")?.Value == "stonith" ? MonitorInterval : null;
        var place = new ShellWord(string.Empty, primitive.Line, primitive.Column);
        cib.Put(cib.New("op", place, "op monitor", ("name", "monitor"), ("interval", interval)),
            cib.Child(primitive, "operations"));
    }

    /// <summary>Replaces the first operation of the same name and role.</summary>
    public static void Update(SourceElement primitive, PcsOperation operation, PcsCib cib)
    {
        var role = CibValues.RoleOf(operation.ValueOf("role"));
        var old = Of(primitive, operation.Name.Text, cib).Find(op => CibValues.RoleOf(op.Find("role")?.Value) == role);
        Add(primitive, operation, cib, old);
    }

    /// <summary><c>resource op add RESOURCE ACTION [NAME=VALUE ...]</c></summary>
    public static void Add(PcsCall call, PcsCib cib)
    {
        var primitive = cib.Get(call.Name("a resource"), "resource", "primitive");
        var operation = new PcsOperation(call.Name("an operation"), call.LastPairs());
        // There is one plain monitor here: better the one that the script states than the agent's.
        var isPlain = operation.ValueOf("role") is null && operation.ValueOf("OCF_CHECK_LEVEL") is null;
        Add(primitive, operation, cib, isPlain
            ? Of(primitive, operation.Name.Text, cib).Find(op => op.Find("interval") is null) : null);
    }

    /// <summary><c>resource op remove RESOURCE ACTION [NAME=VALUE ...]</c>, or with the id of an operation.</summary>
    public static void Remove(PcsCall call, PcsCib cib)
    {
        var id = call.Name("a resource, or the id of an operation");
        if (call.Peek is null)
        {
            cib.Remove(cib.Get(id, "operation", "op"));
            return;
        }

        var primitive = cib.Get(id, "resource", "primitive");
        var (name, pairs) = (call.Name("an operation"), call.LastPairs());
        Of(primitive, name.Text, cib).FindAll(op => pairs.TrueForAll(pair => op.Find(pair.Name)?.Value == pair.Value))
            .ForEach(cib.Remove);
    }

    /// <summary>Switches the monitors of a primitive on or off.</summary>
    public static void EnableMonitors(SourceElement primitive, bool isEnabled, ShellWord place, PcsCib cib)
    {
        foreach (var monitor in Of(primitive, "monitor", cib))
        {
            monitor.RemoveAttribute("enabled");
            PcsCib.Add(monitor, [new PcsPair("enabled", isEnabled ? string.Empty : "false", place)]);
        }
    }

    private static List<SourceElement> Of(SourceElement primitive, string name, PcsCib cib) =>
        [.. cib.Child(primitive, "operations").Children.Where(op => op.Find("name")!.Value == name)];

    private static void Add(SourceElement primitive, PcsOperation operation, PcsCib cib, SourceElement? old = null)
    {
        var (operations, name) = (cib.Child(primitive, "operations"), operation.Name.Text);
        var index = old is null ? (int?)null : operations.Children.ToList().IndexOf(old);
        if (old is not null)
        {
            cib.Remove(old);
        }

        var interval = operation.ValueOf("interval") ?? (name == "monitor" ? MonitorInterval : "0s");
        var id = operation.ValueOf("id") ?? cib.NewId($"{PcsCib.IdOf(primitive)}-{name}-interval-{interval}");
        var op = cib.New("op", operation.Name, $"op {name}", ("id", id), ("name", name), ("interval", interval));
        PcsCib.Add(op, operation.Pairs.Where(pair => pair.Name is not ("id" or "name" or "interval")));
        cib.Put(op, operations, index);
    }
}

/// <summary>An operation as a command states it.</summary>
internal sealed record PcsOperation(ShellWord Name, List<PcsPair> Pairs)
{
    public string? ValueOf(string name) => Pairs.FindLast(pair => pair.Name == name && pair.Value.Length > 0)?.Value;
}

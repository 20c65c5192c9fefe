using System.Diagnostics.CodeAnalysis;
using System.Security;
using System.Security.Cryptography;
using System.Text;
using System.Xml.Linq;
using Microkernel.V1;

namespace Microkernel.Replay.Status;

/// <summary>Tells from the digests in a history whether a resource's definition has changed since.</summary>
internal static class ParameterDigests
{
    // What crm_report puts in the place of a password.
    private const string Masked = "****";

    /// <summary>Returns what it takes to get from the definition that an operation was done with to today's.</summary>
    /// <param name="operation">The <c>lrm_rsc_op</c>, in its <c>lrm_resource</c>.</param>
    /// <param name="declared">Today's definition.</param>
    public static DefinitionChange ChangeSince(XElement operation, ResourceSpec declared)
    {
        if (IsOtherAgent(operation.Parent!, declared.Agent))
        {
            return DefinitionChange.Restart;
        }

        // The digests that crm_simulate writes leave these out.
        var parameters = declared.Parameters.Where(p => p is not ({ Key: "id" } or { Value: "#default" })).ToList();
        var digest = operation.Text("op-digest");
        if (digest.Length == 0 || digest == Of(parameters) || parameters.Exists(p => p.Value == Masked))
        {
            return DefinitionChange.None;
        }

        // The second digest is of the parameters that a reload does not take.
        var restarting = operation.Text("op-force-restart").Split(' ');
        return operation.Text("op-restart-digest") == Of(parameters.Where(p => restarting.Contains(p.Key)))
            ? DefinitionChange.Reload : DefinitionChange.Restart;
    }

    // Only OCF agents have providers, whatever old files say of others.
    private static bool IsOtherAgent(XElement history, string agent) => history.Text("class") switch
    {
        "" => false,
        "ocf" => agent != $"ocf:{history.Text("provider")}:{history.Text("type")}",
        var kind => !agent.StartsWith($"{kind}:", StringComparison.Ordinal)
            || !agent.EndsWith($":{history.Text("type")}", StringComparison.Ordinal),
    };

    /// <summary>Returns what <c>cibadmin --md5-sum</c> prints for an element <c>parameters</c> with these
    /// attributes.</summary>
    [SuppressMessage("Security", "CA5351", Justification = "The file format has MD5; it protects nothing.")]
    private static string Of(IEnumerable<KeyValuePair<string, string>> parameters)
    {
        var attributes = parameters.OrderBy(p => p.Key, StringComparer.Ordinal)
            .Select(p => $" {p.Key}=\"{SecurityElement.Escape(p.Value)}\"");
        return Convert.ToHexStringLower(
            MD5.HashData(Encoding.UTF8.GetBytes($" <parameters{string.Concat(attributes)}/>\n")));
    }
}

/// <summary>What a changed definition asks for.</summary>
internal enum DefinitionChange
{
    None,
    Reload,
    Restart,
}

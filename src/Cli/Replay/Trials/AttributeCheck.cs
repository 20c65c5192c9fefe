using System.Globalization;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Replay.Trials;

/// <summary>A resource that sets an attribute of its node to 0 when what it checks has failed.</summary>
/// <param name="Resource">Its name.</param>
/// <param name="Attribute">The attribute's name.</param>
/// <param name="Passed">The attribute's value on a healthy host.</param>
internal sealed record AttributeCheck(string Resource, string Attribute, string Passed)
{
    /// <summary>Returns null for an object that is no check.</summary>
    public static AttributeCheck? Of(V1.Object one)
    {
        return one.Resource?.Agent switch
        {
            "check:command" or "check:port" or "check:url" or "check:link" => new(one.Name(), one.Name(), "1"),
            "ocf:heartbeat:ethmonitor" =>
                new(one.Name(), Given("name", $"ethmonitor-{Given("interface", "")}"), Multiplied(1)),
            "ocf:pacemaker:ping" or "ocf:pacemaker:pingd" or "ocf:heartbeat:pingd" => new(
                one.Name(), Given("name", "pingd"),
                Multiplied(Given("host_list", "one").Split(' ', StringSplitOptions.RemoveEmptyEntries).Length)),
            _ => null,
        };

        string Given(string name, string byDefault) => one.Resource.Parameters.GetValueOrDefault(name, byDefault);

        string Multiplied(long count) =>
            int.TryParse(Given("multiplier", "1"), CultureInfo.InvariantCulture, out var by) ? $"{count * by}" : "1";
    }

    public bool IsUsedBy(LocationSpec location) =>
        location.Rules.Any(rule => rule.ScoreAttribute == Attribute || IsTestedBy(rule.When));

    private bool IsTestedBy(Rule? rule) =>
        rule is not null && rule.Terms.Any(term => term.Attribute?.Attribute == Attribute || IsTestedBy(term.Rule));
}

using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;

namespace Microkernel.Model.Agents;

/// <summary>Makes clones of the agents of the class "check", and the constraints that use their results.</summary>
public static class HostCheck
{
    // A check may take half of an operation's timeout. The margin is for a busy host.
    private const int MarginSeconds = 20;
    private const int LinkIntervalSeconds = 2;

    /// <summary>The score for a check that passes. It outweighs every priority of keepalived.</summary>
    public const int PassedScore = 30_000;

    /// <summary>Returns whether a resource only watches its own host, so that no other has to take it over.</summary>
    public static bool Is(ResourceSpec? resource) =>
        resource is not null && resource.Agent.StartsWith("check:", StringComparison.Ordinal);

    /// <summary>Returns the clone that checks whether an interface has a link.</summary>
    public static ResourceSpec OfLink(string link)
    {
        var spec = Monitored("check:link", LinkIntervalSeconds, MarginSeconds);
        spec.Parameters["interface"] = link;
        return spec;
    }

    /// <summary>Returns the clone that runs a shell command.</summary>
    public static ResourceSpec OfCommand(string command, int intervalSeconds, int timeoutSeconds)
    {
        var spec = Monitored("check:command", intervalSeconds, (2 * timeoutSeconds) + MarginSeconds);
        spec.Parameters["command"] = command;
        spec.Parameters["timeout"] = $"{timeoutSeconds}s";
        return spec;
    }

    /// <summary>
    /// Returns the Location that bans a resource where a check fails. A node without a result is the last choice, but
    /// is not banned: stopping the check would otherwise stop the resource.
    /// </summary>
    public static LocationSpec Requirement(string resource, string check) => new()
    {
        Resource = resource,
        Rules = { Rule(check, "0", Scores.MinusInfinity), Rule(check, "1", PassedScore), StayWithoutResult(check) },
    };

    /// <summary>Returns the Location that gives a resource a score where a check passes.</summary>
    public static LocationSpec Preference(string resource, string check, int score) =>
        new() { Resource = resource, Rules = { Rule(check, "1", score), StayWithoutResult(check) } };

    /// <summary>Returns the Order by which a resource waits for the first results of a check that starts.</summary>
    public static OrderSpec Before(string check, string resource) =>
        new() { First = check, Then = resource, Kind = OrderKind.Optional };

    /// <summary>Returns a clone of an agent, without parameters.</summary>
    public static ResourceSpec Monitored(string agent, int intervalSeconds, int timeoutSeconds) => new()
    {
        Agent = agent,
        Clone_ = new CloneSpec(),
        Operations =
        {
            new OperationSpec
            {
                Operation = Operation.Monitor,
                Interval = new Duration { Seconds = intervalSeconds },
                Timeout = new Duration { Seconds = timeoutSeconds },
            },
            new OperationSpec { Operation = Operation.Start, Timeout = new Duration { Seconds = timeoutSeconds } },
        },
    };

    // A check that stops takes its bans and scores with it, and a preference alone would then move the resource.
    private static LocationRule StayWithoutResult(string check) => new()
    {
        Score = Scores.Infinity,
        When = new()
        {
            Terms = { Term(check, AttributeComparison.NotDefined), Term("#running", AttributeComparison.Defined) },
        },
    };

    private static LocationRule Rule(string check, string result, int score) =>
        new() { Score = score, When = new() { Terms = { Term(check, AttributeComparison.Equal, result) } } };

    private static RuleTerm Term(string attribute, AttributeComparison comparison, string value = "") =>
        new() { Attribute = new() { Attribute = attribute, Comparison = comparison, Value = value } };
}

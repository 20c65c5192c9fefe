namespace Microkernel.SignIn;

/// <summary>Says which groups have which role.</summary>
/// <param name="Rules">Each as <c>admin=wheel</c>.</param>
internal sealed record RoleGroups(IReadOnlyList<string> Rules)
{
    /// <summary>The one that may do most comes first.</summary>
    private static readonly string[] Roles = ["admin", "operator", "viewer"];

    /// <summary>Groups that no host has until somebody makes them.</summary>
    public static IReadOnlyList<string> Defaults { get; } = [.. Roles.Select(role => $"{role}=microkernel-{role}")];

    public static bool IsRule(string text) => text.Split('=', 2) is [var role, { Length: > 0 }] && Roles.Contains(role);

    /// <summary>Returns the highest role that somebody has; null for none.</summary>
    public string? RoleOf(Func<string, bool> isMember) => Roles.FirstOrDefault(role =>
        Rules.Select(rule => rule.Split('=', 2)).Any(rule => rule[0] == role && isMember(rule[1])));
}

using Microkernel.Scheduling.Plans;

namespace Microkernel.Api.Planning;

/// <summary>The resources that are blocked from reaching their desired state, with the reasons.</summary>
internal static class BlockedResources
{
    public static IReadOnlyDictionary<string, string> None { get; } = new Dictionary<string, string>();

    public static IReadOnlyDictionary<string, string> By(Plan plan)
    {
        var reasons = new Dictionary<string, string>();
        foreach (var notice in plan.Notices)
        {
            if (notice is { Kind: NoticeKind.Blocked, Resource: { } resource })
            {
                reasons[resource] = notice.Message;
            }
        }

        return reasons;
    }
}

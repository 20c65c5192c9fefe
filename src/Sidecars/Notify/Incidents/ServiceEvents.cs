using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;

namespace Microkernel.Notify.Incidents;

/// <summary>Reads what an event means for the service of a resource.</summary>
internal static class ServiceEvents
{
    /// <summary>Tells whether clients wait for a resource. Nobody does for a scheduled job or a timer.</summary>
    public static bool HasClients(this ResourceStatus resource) =>
        !resource.Agent.StartsWith("schedule:", StringComparison.Ordinal)
        && !resource.Agent.EndsWith(".timer", StringComparison.Ordinal);

    extension(Event happened)
    {
        public string? Operation => happened.Facts.GetValueOrDefault("operation");

        /// <summary>Gets when it came about. A silence and a failing check are noticed later.</summary>
        public Timestamp Moment => long.TryParse(
            happened.Facts.GetValueOrDefault("silence_ms") ?? happened.Facts.GetValueOrDefault("age_ms"), out var age)
            ? happened.Time - TimeSpan.FromMilliseconds(age).ToDuration()
            : happened.Time;

        /// <summary>Tells whether a resource serves from then on, in the role that it has been given.</summary>
        public bool Resumes(ResourceStatus resource) => (happened.Code, happened.Operation) switch
        {
            ("CheckPassed", _) or ("OperationSucceeded", "promote") => true,
            ("OperationSucceeded", "start") => !resource.Checked,
            _ => false,
        };
    }
}

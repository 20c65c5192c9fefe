using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Tests;

/// <summary>Two hosts and their store, with a job whose calendar is the hour of each day at which it runs.</summary>
internal sealed class JobSite : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly ManualTime _time = new();

    public JobSite()
    {
        A = new(this, "a");
        B = new(this, "b");
    }

    public Host A { get; }

    public Host B { get; }

    public Dictionary<string, string> Parameters { get; } = new() { ["calendar"] = "2", ["command"] = "true" };

    public string Record { get; set; } = "";

    public string History { get; set; } = "";

    public string Created { get; set; } = "1";

    /// <summary>Says of each call of the store whether it is made, and whether it is answered.</summary>
    public Func<(bool IsMade, bool IsAnswered)> Store { get; set; } = () => (true, true);

    public List<(string Node, DateTimeOffset Time)> Launches { get; } = [];

    public void Pass(double hours) => _time.Wall += TimeSpan.FromHours(hours);

    public void Dispose() => _folder.Dispose();

    internal sealed class Host(JobSite site, string name) : IJobHost
    {
        private int _boot;
        private JobUnitState _unit = new(Run: null);

        public string Zone => "";

        /// <summary>Gets the problem that the status shows.</summary>
        public string Problem { get; private set; } = "";

        public void EndRun(JobOutcome outcome = JobOutcome.Succeeded) =>
            _unit = _unit.Run is null ? _unit : _unit with { Outcome = outcome, Reason = "exited with status 3" };

        public void LosePower()
        {
            _boot++;
            _unit = new(Run: null);
        }

        public async Task StartAsync()
        {
            await ActAsync(ResourceAction.Start);
            await MonitorAsync();
        }

        public async Task MonitorAsync() => Assert.Equal(Outcome.Ok, await ActAsync(ResourceAction.Monitor));

        public async Task<Outcome> ActAsync(ResourceAction action, string interval = "10000")
        {
            var agent = new ScheduledJobAgent(this, site._folder.File($"{name}{_boot}"), site._time);
            var result = await agent.ExecuteAsync(
                new ResourceOperation
                {
                    OperationId = "1",
                    Resource = "invoices",
                    Agent = agent.Name,
                    Action = action,
                    Node = name,
                    Timeout = TimeSpan.FromSeconds(20),
                    Parameters = new(site.Parameters, new Dictionary<string, string>()),
                    Meta = new Dictionary<string, string>
                    {
                        ["interval"] = interval,
                        ["is-managed"] = "true",
                        ["history"] = site.History,
                        ["created"] = site.Created,
                    },
                },
                TestContext.Current.CancellationToken);
            Problem = result.Attributes.FirstOrDefault(one => one.Name == "problem:invoices")?.Value ?? Problem;
            return result.Outcome;
        }

        public Task<DateTimeOffset?> NextDateAsync(
            string calendar, string zone, DateTimeOffset after, CancellationToken ct)
        {
            var today = new DateTimeOffset(after.UtcDateTime.Date).AddHours(int.Parse(calendar, null));
            return Task.FromResult<DateTimeOffset?>(today > after ? today : today.AddDays(1));
        }

        public Task<JobUnitState> ReadUnitAsync(string job, CancellationToken ct) => Task.FromResult(_unit);

        public Task LaunchAsync(string job, string run, JobSettings settings, CancellationToken ct)
        {
            site.Launches.Add((name, site._time.Wall));
            _unit = new(run, JobOutcome.Running);
            return Task.CompletedTask;
        }

        public Task RemoveAsync(string job, string? unit, TimeSpan patience, CancellationToken ct)
        {
            _unit = new(Run: null);
            return Task.CompletedTask;
        }

        public async Task<string> ChangeRecordAsync(string job, Func<string, string> change, CancellationToken ct)
        {
            await Task.Yield();
            var (isMade, isAnswered) = site.Store();
            site.Record = isMade ? change(site.Record) : site.Record;
            return isMade && isAnswered ? site.Record : throw new OperationCanceledException();
        }
    }
}

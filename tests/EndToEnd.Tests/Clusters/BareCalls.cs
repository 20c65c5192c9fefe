using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>A client that has nothing but the protos. Operations return what the cluster has answered.</summary>
internal sealed class BareCalls(ChannelBase channel, TimeSpan patience, CancellationToken cancellation)
{
    private CallOptions Options => new(deadline: DateTime.UtcNow + patience, cancellationToken: cancellation);

    public async Task<IReadOnlyList<Job>> ListJobsAsync() =>
        (await new JobService.JobServiceClient(channel).ListJobsAsync(new(), Options)).Jobs;

    public async Task<string> InstructAsync(string resource, string command, string argument, string value)
    {
        var status = await new ClusterService.ClusterServiceClient(channel).GetStatusAsync(new(), Options);
        var request = new InstructResourceRequest
        {
            Node = status.Resources.Single(one => one.Name == resource).Nodes[0],
            Resource = resource,
            Command = command,
            Arguments = { [argument] = value },
        };
        var drivers = new NodeDriverService.NodeDriverServiceClient(channel);
        var answer = await drivers.InstructResourceAsync(request, Options);
        Assert.True(answer.Succeeded, answer.Reason);
        return string.Join('\n', answer.Results.Select(result => $"{result.Key}: {result.Value}"));
    }

    /// <summary>Returns the job as text when it has ended.</summary>
    public async Task<string> RunJobAsync(JobSpec spec)
    {
        var jobs = new JobService.JobServiceClient(channel);
        var job = (await jobs.StartJobAsync(new() { Spec = spec }, Options)).Job;
        using var watch = jobs.WatchJob(new() { Id = job.Id }, Options);
        while (await watch.ResponseStream.MoveNext(cancellation))
        {
            job = watch.ResponseStream.Current.Job;
        }

        return job.ToString();
    }

    /// <summary>Confirms a preview after a resource was stopped, and returns the message of the refusal.</summary>
    public async Task<string> EndMaintenanceAsync(string stoppedMeanwhile)
    {
        var objects = new ObjectService.ObjectServiceClient(channel);
        var all = (await objects.ListAsync(new(), Options)).Objects;
        var settings = all.Single(one => one.Cluster is not null);
        var resource = all.Single(one => one.Resource is not null && one.Metadata.Name == stoppedMeanwhile);
        settings.Cluster.Maintenance = false;
        resource.Resource.TargetRole = TargetRole.Stopped;

        var preview = await objects.ApplyAsync(new() { Objects = { settings }, DryRun = true }, Options);
        await objects.ApplyAsync(new() { Objects = { resource } }, Options);
        var confirmation = new ApplyRequest { Objects = { settings }, PreviewDigest = preview.PreviewDigest };
        var refusal = await Assert.ThrowsAsync<RpcException>(
            () => objects.ApplyAsync(confirmation, Options).ResponseAsync);

        Assert.Equal(CallFailureCode.PreviewOutdated, refusal.GetRpcStatus()?.GetDetail<CallFailure>()?.Code);
        return refusal.Status.Detail;
    }
}

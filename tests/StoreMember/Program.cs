using Microkernel.StoreMember;

return await Server.RunAsync(ServerPlan.Parse(args));

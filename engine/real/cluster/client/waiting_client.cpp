#include "engine/real/cluster/client/waiting_client.h"

#include <optional>

namespace lightcone::real::cluster {

describe::NodeNames namesOf(const Welcome& welcome)
{
    describe::NodeNames names;
    names.name = [&welcome](NodeId id) {
        for (const auto& member : welcome.members) {
            if (member.id == id) {
                return member.name;
            }
        }
        return describe::plainNames().name(id);
    };
    names.find = [&welcome](std::string_view name) -> std::optional<NodeId> {
        for (const auto& member : welcome.members) {
            if (member.name == name) {
                return member.id;
            }
        }
        return std::nullopt;
    };
    return names;
}

Result<std::unique_ptr<ClusterClient>> openCluster(boost::asio::io_context& context,
                                                   const ClientPlan& plan)
{
    auto cluster = std::make_unique<ClusterClient>(context.get_executor(), plan);
    context.restart();
    std::optional<Result<void>> opened;
    cluster->open([&](const Result<void>& result) { opened = result; });
    while (!opened) {
        context.run_one();
    }
    if (!*opened) {
        return opened->error();
    }
    return cluster;
}

OperationResult submitAndWait(boost::asio::io_context& context, ClusterClient& cluster,
                              const node::PayloadPtr& request, NodeId only)
{
    std::optional<OperationResult> result;
    cluster.submit(
        cluster.clients() == 0 ? cluster.addClient() : 0, request,
        [&](const OperationResult& answered) { result = answered; }, only);
    context.restart();
    while (!result) {
        context.run_one();
    }
    return *result;
}

} // namespace lightcone::real::cluster

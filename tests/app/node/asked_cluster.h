#pragma once

#include "engine/describe/text.h"
#include "engine/describe/value.h"
#include "engine/node/catalog.h"
#include "engine/real/cluster/client/client.h"
#include "tests/app/node/real_cluster.h"

#include <boost/asio/io_context.hpp>

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

/// A cluster of real processes, with clients that retry while processes are killed.
namespace lightcone::test {

/// Connects a client, and retries if it is rejected, which can happen while nodes start. Returns
/// nullptr if no attempt succeeds in time.
inline std::unique_ptr<real::cluster::ClusterClient> letIn(boost::asio::io_context& io,
                                                           const real::cluster::ClientPlan& plan)
{
    std::unique_ptr<real::cluster::ClusterClient> client;
    const auto opened = std::make_shared<std::optional<bool>>();
    const bool isIn = real::cluster::testing::runUntil(io, [&] {
        if (!client) {
            opened->reset();
            client = std::make_unique<real::cluster::ClusterClient>(io.get_executor(), plan);
            client->open([opened](const Result<void>& result) { *opened = result.has_value(); });
        }
        if (*opened == false) {
            client.reset();
        }
        return opened->value_or(false);
    });
    return isIn ? std::move(client) : nullptr;
}

class AskedCluster
{
public:
    explicit AskedCluster(std::uint32_t count, const std::string& sizes)
        : cluster(count, "--no-tls", sizes)
    {
        cluster.startAll();
    }

    /// Connects the client. Returns false if the cluster does not accept it.
    bool open()
    {
        real::cluster::ClientPlan plan;
        plan.addresses = cluster.addresses;
        plan.findProtocol = [](std::string_view id) { return node::findProtocol(id); };
        plan.settings.patience = std::chrono::seconds(60); // so that no request times out
        plan.settings.timeout = std::chrono::milliseconds(400);
        plan.settings.mostBackOff = std::chrono::milliseconds(40);
        client = letIn(io, plan);
        return client != nullptr;
    }

    [[nodiscard]] node::PayloadPtr request(const std::string& text) const
    {
        const auto& protocol = client->protocol();
        const auto value = describe::parse(protocol.card().request, text);
        return protocol.payload(node::PayloadRole::Request, *value).value();
    }

    /// Sends a request and returns the response, or nullopt if the request timed out or was
    /// refused.
    std::optional<describe::Value> answerTo(const std::string& text)
    {
        const auto answer = std::make_shared<std::optional<real::cluster::OperationResult>>();
        client->submit(
            client->addClient(), request(text),
            [answer](const real::cluster::OperationResult& answered) { *answer = answered; });
        const bool came = real::cluster::testing::runUntil(
            io, [&] { return answer->has_value(); }, std::chrono::seconds(60));
        return came && (*answer)->answer == node::Answer::Done
            ? std::optional((*answer)->body->describe())
            : std::nullopt;
    }

    boost::asio::io_context io;
    RealCluster cluster;
    std::unique_ptr<real::cluster::ClusterClient> client;
};

} // namespace lightcone::test

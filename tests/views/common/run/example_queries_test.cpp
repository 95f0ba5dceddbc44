#include "engine/analysis/query/query.h"
#include "engine/node/catalog.h"
#include "engine/session/native/open.h"
#include "views/common/run/queries/example_queries.h"

#include <gtest/gtest.h>

namespace lightcone::common::run {
namespace {

TEST(ExampleQueries, AreValidForEveryProtocol)
{
    for (const auto* protocol : node::catalog()) {
        const auto& id = protocol->card().id;
        const auto opened = session::openScenario("cluster " + id + "\n");
        ASSERT_TRUE(opened) << id << ": " << opened.error().text();
        const auto about = (*opened)->snapshot().branch().trace->about();
        const ExampleQueries examples(about);
        const auto parses = [&](const QString& query, analysis::query::Scope scope) {
            const auto parsed = analysis::query::Query::parse(
                query.toStdString(), analysis::query::QueryContext::forRun(about, scope));
            EXPECT_TRUE(parsed) << id << ": " << query.toStdString() << ": "
                                << parsed.error().text();
        };
        parses(examples.event, analysis::query::Scope::Events);
        parses(examples.either, analysis::query::Scope::Events);
        parses(examples.node, analysis::query::Scope::Cluster);
        parses(examples.count, analysis::query::Scope::Cluster);
    }
}

TEST(ExampleQueries, NameTheLeaderOfRaft)
{
    const auto opened = session::openScenario("cluster raft nodes=5\n");
    ASSERT_TRUE(opened);
    const ExampleQueries examples((*opened)->snapshot().branch().trace->about());
    EXPECT_EQ(examples.event, "kind == drop and to == n1");
    EXPECT_EQ(examples.node, "n1.role == leader");
    EXPECT_EQ(examples.count, "count(role == leader and up) == 1");
}

} // namespace
} // namespace lightcone::common::run

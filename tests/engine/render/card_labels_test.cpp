#include "engine/describe/described.h"
#include "engine/kv/operation.h"
#include "engine/render/drawing/vocabulary.h"

#include <gtest/gtest.h>

#include <array>
#include <map>

namespace lightcone::render {

namespace {

struct QuorumReplica
{
    std::map<std::string, std::vector<kv::Put>> versions;
};
BOOST_DESCRIBE_STRUCT(QuorumReplica, (), (versions))
constexpr auto facets(describe::Tag<QuorumReplica>)
{
    return std::array{describe::FieldFacet{"versions", describe::Facet::Level}};
}

TEST(CardLabels, ShowTheConcurrentValuesOfAFewKeys)
{
    QuorumReplica replica;
    replica.versions["x"] = {kv::Put{"x", "1"}, kv::Put{"x", "2"}};
    EXPECT_EQ(stateSummary(describe::toValue(replica), describe::plainNames(), {}, {}), "x=1|2");
}

} // namespace

} // namespace lightcone::render

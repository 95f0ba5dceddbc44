#include "engine/real/cluster/mirror/unanswered_attempt.h"

#include "engine/describe/described.h"

namespace lightcone::real::cluster::mirror {
namespace {

constexpr std::string_view attemptPrefix = "attempt:";

} // namespace

Remarked UnansweredAttempt::toRemark() const
{
    return {std::string(attemptPrefix) + describe::toBytes(*this)};
}

std::optional<UnansweredAttempt> UnansweredAttempt::fromRemark(const Remarked& remark)
{
    if (!remark.text.starts_with(attemptPrefix)) {
        return std::nullopt;
    }
    auto attempt =
        describe::fromBytes<UnansweredAttempt>(BytesView(remark.text).substr(attemptPrefix.size()));
    return attempt ? std::optional(std::move(*attempt)) : std::nullopt;
}

} // namespace lightcone::real::cluster::mirror

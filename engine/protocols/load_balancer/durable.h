#pragma once

#include "engine/protocols/load_balancer/messages.h"

#include <boost/describe/class.hpp>

namespace lightcone::protocols::load_balancer {

/// The state that survives a crash: the boot count and, on a balancer, the operators' changes.
/// Requests in progress do not survive.
struct Durable
{
    std::uint64_t boot = 0;
    Configuration configuration{}; ///< version 0: the parameters' values apply

    void apply(const Write& write)
    {
        if (const auto* booted = std::get_if<Booted>(&write)) {
            boot = booted->boot;
        } else {
            configuration = std::get<Configuration>(write);
        }
    }
};
BOOST_DESCRIBE_STRUCT(Durable, (), (boot, configuration))
constexpr auto facets(Tag<Durable>)
{
    return std::array{FieldFacet{"boot", Facet::Detail}};
}

} // namespace lightcone::protocols::load_balancer

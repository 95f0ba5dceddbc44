#pragma once

#include "engine/core/dice.h"

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::real::programs {

/// The services that Maelstrom provides as extra nodes for programs to use, such as lin-kv.
class MaelstromServices
{
public:
    /// If `asMaelstrom` is true, the services are no more helpful than Maelstrom's: they ignore
    /// unknown requests, and lww-kv neither creates a key in a cas nor merges its replicas.
    explicit MaelstromServices(const Dice& dice, bool asMaelstrom = false)
        : m_dice(dice)
        , m_asMaelstrom(asMaelstrom)
    {
    }

    static constexpr std::array<std::string_view, 4> names{"lin-kv", "seq-kv", "lww-kv", "lin-tso"};

    /// Returns the response of the service with this index in `names`, or an empty object if the
    /// service does not respond.
    boost::json::object handleRequest(std::size_t service, const std::string& from,
                                      const boost::json::object& request);

private:
    using Json = boost::json::value;
    using Store = std::map<std::string, Json>;

    boost::json::object resultOf(std::size_t service, const std::string& from,
                                 const boost::json::object& request);
    boost::json::object linearizable(const std::string& key, const boost::json::object& request);
    boost::json::object sequential(const std::string& key, const std::string& from,
                                   const boost::json::object& request);
    boost::json::object eventual(const std::string& key, boost::json::object request);
    void mergeReplicas();

    Dice m_dice;
    bool m_asMaelstrom;
    Store m_linearizable;

    /// The versions of each key: the number of a write, and the value that it wrote.
    std::map<std::string, std::vector<std::pair<std::uint64_t, Json>>> m_versions;
    std::uint64_t m_writes = 0;
    std::map<std::string, std::uint64_t> m_seen; ///< the newest write that each client has seen

    struct TimestampedValue
    {
        std::uint64_t time = 0;
        Json value;
    };
    struct Replica
    {
        std::uint64_t clock = 0;
        std::map<std::string, TimestampedValue> values;
    };
    std::array<Replica, 2> m_replicas;

    std::int64_t m_timestamp = 0;
};

} // namespace lightcone::real::programs

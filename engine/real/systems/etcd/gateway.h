#pragma once

#include "engine/core/bytes.h"

#include <boost/json/value.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// The JSON of etcd's gateway to its gRPC calls. It leaves out what is zero or empty, writes large
/// numbers as texts, and bytes in base64. All of it may be hostile.
namespace lightcone::real::systems::etcd {

/// null if the text is no JSON.
boost::json::value parseJsonOrNull(std::string_view);

/// An object's member; null if there is none.
const boost::json::value& jsonAt(const boost::json::value&, std::string_view name);

/// Empty, 0 or false for a value of another kind.
const boost::json::array& jsonList(const boost::json::value&);
std::string_view jsonString(const boost::json::value&);
std::uint64_t jsonNumber(const boost::json::value&);
bool jsonFlag(const boost::json::value&);

/// What an answer that is not 200 says, as one short line.
std::string gatewayErrorText(unsigned status, std::string_view body);

std::string toBase64(BytesView);
std::optional<Bytes> fromBase64(std::string_view);

} // namespace lightcone::real::systems::etcd

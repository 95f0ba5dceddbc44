#include "engine/real/systems/etcd/store_reader.h"

#include "engine/real/systems/etcd/gateway.h"
#include "engine/real/systems/etcd/parts.h"
#include "engine/real/systems/etcd/raftpb.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace lightcone::real::systems::etcd {

/// Builds the request for the oldest keys. To find them, etcd has to read and sort all keys. So
/// once `maxShownKeys` keys are known, they are requested by name until one of them is deleted.
std::string StoreReader::requestBody() const
{
    const auto rangeOf = [](const std::string& fields) {
        return R"({"request_range":{"serializable":true,)" + fields + "}}";
    };
    std::vector<std::string> ranges;
    if (m_keys.size() < maxShownKeys) {
        ranges.push_back(
            rangeOf(fmt::format(R"("key":"AA==","range_end":"AA==","sort_order":"ASCEND",)"
                                R"("sort_target":"CREATE","limit":{})",
                                maxShownKeys)));
    } else {
        for (const auto& key : m_keys) {
            ranges.push_back(rangeOf(fmt::format(R"("key":"{}")", toBase64(key))));
        }
    }
    return fmt::format(R"({{"success":[{}]}})", fmt::join(ranges, ","));
}

void StoreReader::handleResponse(const boost::json::value& answer)
{
    const auto& ranges = jsonList(jsonAt(answer, "responses"));
    m_revision = jsonNumber(jsonAt(jsonAt(answer, "header"), "revision"));
    m_store = ranges.empty() ? std::nullopt : std::optional(Store());
    m_keys.clear();
    for (const auto& range : ranges) {
        for (const auto& pair : jsonList(jsonAt(jsonAt(range, "response_range"), "kvs"))) {
            const auto key = fromBase64(jsonString(jsonAt(pair, "key")));
            const auto value = fromBase64(jsonString(jsonAt(pair, "value")));
            if (key && value && m_keys.size() < maxShownKeys) {
                m_keys.push_back(*key);
                (*m_store)[truncatedText(*key)] = truncatedText(*value);
            }
        }
    }
}

} // namespace lightcone::real::systems::etcd

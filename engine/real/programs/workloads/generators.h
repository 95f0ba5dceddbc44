#pragma once

#include "engine/real/programs/workloads/workload.h"

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

/// The request generators of the Kafka and transaction workloads.
namespace lightcone::real::programs {

std::unique_ptr<RequestGenerator> kafkaGenerator(const WorkloadSettings&);
std::unique_ptr<RequestGenerator> listAppendGenerator(const WorkloadSettings&);
std::unique_ptr<RequestGenerator> rwRegisterGenerator(const WorkloadSettings&);

/// Parses a transaction that the user has written in the form of `sample`: "txn r 0 w 0 1".
Result<boost::json::object> readTransaction(std::string_view sample,
                                            const std::vector<std::string>& words);

using KafkaOffsets = std::map<std::string, std::int64_t>;

/// Returns a request of this type, with the offsets in its field "offsets".
boost::json::object withOffsets(std::string_view type, const KafkaOffsets&);

void raiseOffset(KafkaOffsets&, const std::string& key, std::int64_t offset);

/// One [offset, message] pair that the response to a poll lists for a key.
struct PolledEntry
{
    std::string key;
    std::int64_t offset;
    const boost::json::array& parts;
};

/// Returns the entries of a poll's response that begin with an offset. The checker reports entries
/// of any other form.
std::vector<PolledEntry> polledEntriesOf(const boost::json::object& answer);

/// Converts the numbers `key` and `offset` of a user's request to the fields of the Kafka workload.
void shapeKafkaRequest(boost::json::object& body);

} // namespace lightcone::real::programs

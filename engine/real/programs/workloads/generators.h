#pragma once

#include "engine/real/programs/workloads/workload.h"

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

/// What the clients of Kafka and of transactions ask.
namespace lightcone::real::programs {

std::unique_ptr<RequestGenerator> kafkaGenerator(const WorkloadSettings&);
std::unique_ptr<RequestGenerator> listAppendGenerator(const WorkloadSettings&);
std::unique_ptr<RequestGenerator> rwRegisterGenerator(const WorkloadSettings&);

/// A transaction that a person writes like the sample: "txn r 0 w 0 1".
Result<boost::json::object> readTransaction(std::string_view sample,
                                            const std::vector<std::string>& words);

using KafkaOffsets = std::map<std::string, std::int64_t>;

/// A request with these as its "offsets".
boost::json::object withOffsets(std::string_view type, const KafkaOffsets&);

void raiseOffset(KafkaOffsets&, const std::string& key, std::int64_t offset);

/// What the answer to a poll lists for a key: [offset, message].
struct PolledEntry
{
    std::string key;
    std::int64_t offset;
    const boost::json::array& parts;
};

/// Those that begin with an offset. The judge reports what has another form.
std::vector<PolledEntry> polledEntriesOf(const boost::json::object& answer);

/// Turns the numbers `key` and `offset` of a person's request into the fields that Kafka has.
void shapeKafkaRequest(boost::json::object& body);

} // namespace lightcone::real::programs

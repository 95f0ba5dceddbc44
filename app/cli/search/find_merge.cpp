#include "app/cli/search/find_merge.h"

#include "app/cli/arguments.h"
#include "app/cli/json_text.h"
#include "engine/language/plural.h"

#include <boost/json.hpp>

#include <algorithm>
#include <fmt/format.h>
#include <fstream>
#include <iostream>
#include <map>

namespace lightcone::cli {

namespace {

/// The combined results of all jobs of a search campaign.
struct CampaignTotals
{
    std::map<std::pair<std::string, std::string>, boost::json::object>
        found; ///< keyed by protocol and violation
    std::uint64_t runs = 0;
    std::uint64_t steps = 0;

    /// Adds one job's result file. Boost.JSON throws if the file is not a valid result.
    void add(std::istream& file)
    {
        const auto job = boost::json::parse(file);
        runs += job.at("runs").to_number<std::uint64_t>();
        steps += job.at("steps").to_number<std::uint64_t>();
        const std::string protocol(job.at("protocol").as_string());
        const auto lines = [](const boost::json::object& finding) {
            return std::ranges::count(finding.at("scenario").as_string(), '\n');
        };
        for (const auto& each : job.at("found").as_array()) {
            const std::string what(each.at("what").as_string());
            const boost::json::object finding{{"protocol", protocol},
                                              {"what", what},
                                              {"text", each.at("text").as_string()},
                                              {"scenario", each.at("scenario").as_string()}};
            auto& best = found[{protocol, what}];
            if (best.empty() || lines(finding) < lines(best)) {
                best = finding;
            }
        }
    }
};

} // namespace

int mergeFindings(const std::vector<std::string>& files, bool asJson)
{
    if (files.empty()) {
        refuse("--merge: expected files that find --json has written");
    }
    CampaignTotals campaign;
    for (const auto& path : files) {
        std::ifstream file(path, std::ios::binary);
        if (!file) {
            refuse("the file cannot be read", path);
        }
        try {
            campaign.add(file);
        } catch (const std::exception&) {
            refuse("expected the complete output of find --json", path);
        }
    }
    boost::json::array list;
    std::string text;
    for (const auto& [key, finding] : campaign.found) {
        list.push_back(finding);
        text += fmt::format("{}\n\n{}\n", finding.at("text").as_string().c_str(),
                            finding.at("scenario").as_string().c_str());
    }
    if (asJson) {
        std::cout << prettyJson(boost::json::object{{"found", list},
                                                    {"jobs", files.size()},
                                                    {"runs", campaign.runs},
                                                    {"steps", campaign.steps}});
    } else {
        std::cout << text
                  << fmt::format("{} found: {}, {}, {}\n", list.size(),
                                 language::counted(files.size(), "job"),
                                 language::counted(campaign.runs, "run"),
                                 language::counted(campaign.steps, "step"));
    }
    return list.empty() ? exitSuccess : exitFailed;
}

} // namespace lightcone::cli

#include "app/cli/arguments.h"
#include "engine/language/plural.h"
#include "engine/real/cluster/admin/cluster_folders.h"

#include <iostream>

namespace lightcone::cli {

int certifyCluster(const Arguments& arguments)
{
    Options given("certify");
    given.add()("days", options::value<int>()->default_value(1095),
                "validity of the certificates, in days from now");
    given.addPositional("dir");
    given.parse(arguments);
    const auto days = given.get<int>("days");
    if (days < 1 || days > 36500) {
        refuse("expected --days from 1 to 36500");
    }
    const auto folder =
        given.requireSingle("dir", "expected the directory that 'lightcone-node init' wrote");
    real::cluster::Validity validity;
    validity.until = std::chrono::days(days);
    for (const auto& file : required(real::cluster::renewCertificates(folder, validity))) {
        std::cout << "  " << file << '\n';
    }
    std::cout << "These files are valid for " << language::counted(days, "day")
              << ". Copy them to their machines, and restart the nodes one by one.\n";
    return exitSuccess;
}

} // namespace lightcone::cli

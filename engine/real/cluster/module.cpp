#include "engine/real/cluster/module.h"

#include "engine/real/cluster/recorder/flight_reader.h"

extern "C" const void* lightconeModule()
{
    namespace cluster = lightcone::real::cluster;
    static constexpr cluster::Module module{cluster::readConnectPlan,   cluster::addressError,
                                            cluster::needsPassphrase,   cluster::connect,
                                            cluster::monitorCluster,    cluster::ageText,
                                            cluster::startLocalCluster, cluster::localClusterIn};
    return &module;
}

extern "C" const void* lightconeFileReader()
{
    static constexpr lightcone::session::FileReader reader{lightcone::real::cluster::openFlight};
    return &reader;
}

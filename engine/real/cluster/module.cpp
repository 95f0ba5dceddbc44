#include "engine/real/cluster/module.h"

#include "engine/real/cluster/recorder/flight_file.h"

extern "C" const void* lightconeModule()
{
    namespace session = lightcone::session;
    static constexpr lightcone::cluster::Module module{
        session::readConnectPlan,   session::wrongAddress,   session::needsPassphrase,
        session::connect,           session::monitorCluster, lightcone::cluster::ageText,
        session::startLocalCluster, session::localClusterIn};
    return &module;
}

extern "C" const void* lightconeFileReader()
{
    static constexpr lightcone::session::FileReader reader{lightcone::session::openFlight};
    return &reader;
}

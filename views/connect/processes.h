#pragma once

#include "engine/session/connect.h"

#include <QObject>
#include <QProcess>
#include <QString>
#include <QStringList>

#include <map>
#include <memory>
#include <optional>
#include <utility>

namespace lightcone::connecting {

/// The processes of a cluster on this machine. They end with this object or with the program,
/// however it ends. Lives on the window's thread; sessions call kill() and start() from theirs.
class Processes final : public QObject, public session::ProcessSupervisor
{
    Q_OBJECT

public:
    /// program: lightcone-node. directory: created by its `init`.
    Processes(QString program, QString directory);
    ~Processes() override;

    /// Starts all nodes that have a configuration in the directory.
    void startAll();

    /// Reserves a new cluster's ports while its processes may run.
    void hold(session::PortRange ports) { m_ports = std::move(ports); }

    [[nodiscard]] QStringList nodes() const;
    [[nodiscard]] bool runs(const QString& node) const;

    /// The end of a node's output, to show why it ended.
    [[nodiscard]] QString lastWords(const QString& node) const;

    void kill(const std::string& node) override;
    void start(const std::string& node) override;

signals:
    void ended(const QString& node, const QString& why);

private:
    struct Child
    {
        std::unique_ptr<QProcess> process;
        QByteArray words;
        bool wasKilled = false; ///< killed by the user, so no message is needed
    };

    void startNode(const QString& node);

    QString m_program;
    QString m_directory;
    std::optional<session::PortRange> m_ports;
    std::map<QString, Child> m_children;
};

/// Runs `lightcone-node init`. Returns the new cluster's ports, or why it failed.
Result<session::PortRange> makeCluster(const QString& program, const QString& protocol, int nodes,
                                       const QString& directory);

/// The path of lightcone-node: beside this program or in PATH; empty if it is missing.
QString nodeProgram();

} // namespace lightcone::connecting

/** The shell script that keeps a private PostgreSQL server from outliving its parent. */

/** A marker file that preserves the folder after its server has exited. */
export const keepFile = 'keep'

/**
 * Takes a folder and the server's command line. The script stops the server when its stdin closes,
 * which happens when the parent exits, and then removes the folder.
 *
 * The signal is repeated because a shell starts background commands with SIGQUIT ignored. A signal
 * that arrives before PostgreSQL has installed its handler is lost. SIGPIPE is ignored so that
 * a message to a parent that has exited does not end the script.
 */
export const watchdogScript = `
folder=$1; shift
exec 3<&0
"$@" 3<&- </dev/null &
server=$!
trap '' PIPE
cd /
{
  read -r word <&3
  exec 3<&- >/dev/null 2>&1
  while kill -QUIT $server; do
    sleep 1
  done
} &
reader=$!
wait $server
kill $reader 2>/dev/null
[ -e "$folder/${keepFile}" ] || rm -rf "$folder"`

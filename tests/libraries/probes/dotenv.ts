import dotenv from 'dotenv'

export async function probe() {
  return dotenv.parse('PORT=3000 # The port.\nNAME="a b"\nEMPTY=')
}
